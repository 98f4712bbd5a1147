package dev.weft.agent.rendezvous;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.controlplane.invite.BootstrapNode;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.invite.RendezvousTicket;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A ticket's way from the token into the state folder. */
class StoredTicketTest {
    private final Crypto crypto = new BouncyCastleCrypto();
    private final PrivateKey32 key = PrivateKey32.random(new Random(1));
    private final Invite invite =
            Invite.sign(crypto, key, NetworkId.of(new byte[1]), crypto.signingPublicKey(key), false, 7, 1);
    private final InviteToken plain = new InviteToken(
            invite, key, List.of(new Contact(invite.inviterId(), crypto.agreementPublicKey(key), List.of())));
    private final RendezvousTicket ticket =
            new RendezvousTicket(PrivateKey32.fromBytes(new byte[32]), BootstrapNode.parseAll(List.of("a.test:1")));

    @Test
    void onlyATokenWithATicketLeavesOne(@TempDir Path folder) throws MalformedException {
        String text = plain.withTicket(ticket).with(null).toText();
        assertThat(text).startsWith("weft4-");
        StoredTicket.keep(folder, InviteToken.parse(text, crypto));
        assertThat(StoredTicket.read(folder)).contains(new StoredTicket(invite.inviterId(), 7, ticket));

        assertThat(plain.toText()).startsWith("weft1-");
        StoredTicket.keep(folder, plain);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void theFirstFormatIsReadAndDamageIsNamed(@TempDir Path folder) {
        byte[] bytes =
                HexFormat.of().parseHex("8350" + "00".repeat(16) + "07825820" + "00".repeat(32) + "68612e746573743a31");
        SecretFiles.write(folder.resolve("rendezvous-ticket"), bytes);
        assertThat(StoredTicket.read(folder)).contains(new StoredTicket(new NodeId(0, 0), 7, ticket));

        SecretFiles.write(folder.resolve("rendezvous-ticket"), Arrays.copyOf(bytes, 30));
        assertThatThrownBy(() -> StoredTicket.read(folder)).hasMessageContaining("rendezvous-ticket is damaged");
    }
}
