package dev.weft.agent.fuzz;

import dev.weft.agent.dht.DhtInput;
import dev.weft.agent.portmap.RouterInput;
import dev.weft.agent.tcp.TcpInput;
import java.util.List;
import java.util.Locale;

/** Everything that reads the bytes of another machine, with valid input to start from. */
enum Parser {
    DATAGRAMS,
    CALLS,
    ENTRIES,
    TOKENS,
    RULES,
    TCP,
    DHT,
    ROUTERS;

    static Parser named(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether the input was accepted. Whatever this throws is a bug. */
    boolean read(byte[] input) {
        return switch (this) {
            case DATAGRAMS -> LedgerInput.datagram(input);
            case CALLS -> CallInput.read(input);
            case ENTRIES -> LedgerInput.entry(input);
            case TOKENS -> LedgerInput.token(input);
            case RULES -> RulesInput.read(input);
            case TCP -> TcpInput.read(input);
            case DHT -> DhtInput.read(input);
            case ROUTERS -> RouterInput.read(input);
        };
    }

    List<byte[]> seeds() {
        return switch (this) {
            case DATAGRAMS -> LedgerInput.datagramSeeds();
            case CALLS -> CallInput.seeds();
            case ENTRIES -> LedgerInput.entrySeeds();
            case TOKENS -> LedgerInput.tokenSeeds();
            case RULES -> RulesInput.seeds();
            case TCP -> TcpInput.seeds();
            case DHT -> DhtInput.seeds();
            case ROUTERS -> RouterInput.seeds();
        };
    }
}
