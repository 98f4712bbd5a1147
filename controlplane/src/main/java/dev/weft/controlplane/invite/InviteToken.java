package dev.weft.controlplane.invite;

import static org.bouncycastle.util.Arrays.concatenate;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.PrivateKey32;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The secret that a user gives to a joining machine: the invite, its private key, and the members to contact first. A
 * token that names a coordinator, a host or a rendezvous has a different prefix, so that older agents reject it rather
 * than misread it.
 *
 * @param invite the signed invite
 * @param key the invite's private key
 * @param contacts members to contact first; at most {@link #MAX_CONTACTS}
 * @param coordinator null if membership comes from the members themselves or from a file
 * @param ticket null unless the owners have switched the rendezvous on
 */
public record InviteToken(
        Invite invite,
        PrivateKey32 key,
        List<Contact> contacts,
        @Nullable NamedCoordinator coordinator,
        @Nullable RendezvousTicket ticket) {
    public static final int MAX_CONTACTS = 4;
    public static final int MAX_TEXT_LENGTH = 4096;

    private static final String PREFIX = "weft1-";
    private static final String PREFIX_WITH_COORDINATOR = "weft2-";
    private static final String PREFIX_WITH_NAMES = "weft3-";
    private static final String PREFIX_WITH_TICKET = "weft4-";
    private static final int CHECKSUM_BYTES = 4;

    public InviteToken {
        contacts = List.copyOf(contacts);
        if (contacts.size() > MAX_CONTACTS) {
            throw new IllegalArgumentException("more than " + MAX_CONTACTS + " contacts");
        }
    }

    /** Creates a token without a ticket. */
    public InviteToken(
            Invite invite, PrivateKey32 key, List<Contact> contacts, @Nullable NamedCoordinator coordinator) {
        this(invite, key, contacts, coordinator, null);
    }

    /** Creates a token without a coordinator. */
    public InviteToken(Invite invite, PrivateKey32 key, List<Contact> contacts) {
        this(invite, key, contacts, null);
    }

    /** Returns a copy for machines that start with the given coordinator, or with none if it is null. */
    public InviteToken with(@Nullable NamedCoordinator other) {
        return new InviteToken(invite, key, contacts, other, ticket);
    }

    /** Returns a copy whose holder also looks for the inviter in the DHT. */
    public InviteToken withTicket(RendezvousTicket other) {
        return new InviteToken(invite, key, contacts, coordinator, other);
    }

    /**
     * The one-line form: {@code weft1-}, {@code weft2-} with a coordinator, {@code weft3-} with DNS names or URLs or
     * {@code weft4-} with a ticket, and base64url of fields and checksum.
     */
    public String toText() {
        byte[] fields = encode(this);
        return text(prefix(), concatenate(fields, Arrays.copyOf(Hashes.sha256(fields), CHECKSUM_BYTES)));
    }

    private String prefix() {
        if (ticket != null) {
            return PREFIX_WITH_TICKET;
        }
        if (contacts.stream().anyMatch(contact -> contact.name() != null || contact.url() != null)) {
            return PREFIX_WITH_NAMES;
        }
        return coordinator == null ? PREFIX : PREFIX_WITH_COORDINATOR;
    }

    private static String text(String prefix, byte[] all) {
        return prefix + Base64.getUrlEncoder().withoutPadding().encodeToString(all);
    }

    /**
     * Parses the one-line form and checks its integrity.
     *
     * @throws MalformedException with a message for the user if the text is not a token, or is truncated or altered
     */
    public static InviteToken parse(String text, Crypto crypto) throws MalformedException {
        String line = text.strip();
        String prefix = Stream.of(PREFIX, PREFIX_WITH_COORDINATOR, PREFIX_WITH_NAMES, PREFIX_WITH_TICKET)
                .filter(line::startsWith)
                .findFirst()
                .orElseThrow(() -> new MalformedException("this is not an invite token: a token starts with " + PREFIX
                        + ", " + PREFIX_WITH_COORDINATOR + ", " + PREFIX_WITH_NAMES + " or " + PREFIX_WITH_TICKET));
        if (line.length() > MAX_TEXT_LENGTH) {
            throw new MalformedException("this is not an invite token: it is too long");
        }
        byte[] all;
        try {
            all = Base64.getUrlDecoder().decode(line.substring(prefix.length()));
        } catch (IllegalArgumentException e) {
            throw new MalformedException("the invite token is damaged: copy it again, whole and in one line", e);
        }
        byte[] fields = Arrays.copyOf(all, Math.max(0, all.length - CHECKSUM_BYTES));
        byte[] checksum = Arrays.copyOfRange(all, fields.length, all.length);
        // The last character has unused bits, which the checksum does not cover.
        if (!Arrays.equals(checksum, Arrays.copyOf(Hashes.sha256(fields), CHECKSUM_BYTES))
                || !line.equals(text(prefix, all))) {
            throw new MalformedException(
                    "the invite token is damaged or cut off: copy it again, whole and in one line");
        }
        InviteToken token = CborReader.read(fields, InviteToken::decode, InviteToken::encode);
        if (!token.prefix().equals(prefix)
                || !token.invite.hasValidSignature(crypto)
                || !crypto.signingPublicKey(token.key).equals(token.invite.inviteKey())) {
            throw new MalformedException("the invite token was altered: ask for a new one");
        }
        return token;
    }

    private static byte[] encode(InviteToken token) {
        return CborWriter.write(writer -> {
            NamedCoordinator named = token.coordinator;
            RendezvousTicket ticket = token.ticket;
            writer.array(ticket != null ? 5 : named != null ? 4 : 3);
            token.invite.encode(writer);
            writer.bytes(token.key.toBytes()).list(token.contacts, contact -> contact.encode(writer));
            if (named != null) {
                writer.array(2).text(named.place()).text(named.key()).end();
            } else if (ticket != null) {
                writer.array(0).end();
            }
            if (ticket != null) {
                ticket.encode(writer);
            }
            writer.end();
        });
    }

    private static InviteToken decode(CborReader reader) throws MalformedException {
        int fields = reader.array(3, 5);
        Invite invite = Invite.decode(reader);
        PrivateKey32 key = PrivateKey32.fromBytes(reader.bytes(PrivateKey32.BYTES));
        List<Contact> contacts = reader.list(1, MAX_CONTACTS, Contact::decode);
        NamedCoordinator named = fields > 3 ? decodeCoordinator(reader) : null;
        RendezvousTicket ticket = fields > 4 ? RendezvousTicket.decode(reader) : null;
        reader.end();
        return new InviteToken(invite, key, contacts, named, ticket);
    }

    private static @Nullable NamedCoordinator decodeCoordinator(CborReader reader) throws MalformedException {
        if (reader.array(0, 2) == 0) {
            reader.end();
            return null;
        }
        String place = reader.text(NamedCoordinator.MAX_PLACE_LENGTH);
        String key = reader.text(NamedCoordinator.MAX_KEY_LENGTH);
        reader.end();
        try {
            return new NamedCoordinator(place, key);
        } catch (IllegalArgumentException e) {
            throw new MalformedException("the invite token names " + e.getMessage(), e);
        }
    }

    /** Never shows the key. */
    @Override
    public String toString() {
        return "InviteToken[hidden, " + contacts.size() + " contacts]";
    }
}
