package dev.weft.controlplane.nodeplane.wire;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.ledger.event.LedgerLimits;

/**
 * The content of an introduction: "this is my admission; what is the last entry of mine that you hold?"
 *
 * @param admission the first entry of the sender's feed, in wire form
 * @param headSequence the last entry of its own feed that the sender holds
 * @param voucher the first entry of a direct or indirect inviter of the sender, for a receiver that does not know that
 *     node; otherwise empty
 * @param news an entry that confirms the joining of the sender or of such an inviter; otherwise empty
 */
public record Introduction(byte[] admission, long headSequence, byte[] voucher, byte[] news) {
    private static final byte[] NONE = {};

    public Introduction(byte[] admission, long headSequence) {
        this(admission, headSequence, NONE);
    }

    public Introduction(byte[] admission, long headSequence, byte[] voucher) {
        this(admission, headSequence, voucher, NONE);
    }

    public Introduction withNews(byte[] entry) {
        return new Introduction(admission, headSequence, voucher, entry);
    }

    /** Whether a datagram has room for it. */
    public boolean fits() {
        return SealedDatagrams.INTRODUCTION_HEADER_BYTES + encode().length + Crypto.TAG_BYTES
                <= SealedDatagrams.MAX_DATAGRAM_BYTES;
    }

    public boolean hasNews() {
        return news.length > 0;
    }

    public boolean hasVoucher() {
        return voucher.length > 0;
    }

    public byte[] encode() {
        return CborWriter.write(writer -> {
            writer.array(hasNews() ? 4 : hasVoucher() ? 3 : 2).bytes(admission).number(headSequence);
            if (hasVoucher() || hasNews()) {
                writer.bytes(voucher);
            }
            if (hasNews()) {
                writer.bytes(news);
            }
            writer.end();
        });
    }

    public static Introduction decode(byte[] bytes) throws MalformedException {
        return CborReader.read(bytes, Introduction::decode, Introduction::encode);
    }

    private static Introduction decode(CborReader reader) throws MalformedException {
        int fields = reader.array(2, 4);
        Introduction introduction = new Introduction(
                reader.bytes(1, LedgerLimits.MAX_ENTRY_BYTES),
                reader.number(1, Long.MAX_VALUE),
                fields > 2 ? reader.bytes(0, LedgerLimits.MAX_ENTRY_BYTES) : NONE,
                fields > 3 ? reader.bytes(1, LedgerLimits.MAX_ENTRY_BYTES) : NONE);
        reader.end();
        return introduction;
    }
}
