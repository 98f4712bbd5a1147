package dev.weft.agent.portmap;

import dev.weft.agent.reconcile.Worlds;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Feeds arbitrary bytes to everything that reads a router's answers. */
public final class RouterAnswers {
    private RouterAnswers() {}

    /** Maps ports by each protocol with these bytes as the router's first answer, then as its second, and so on. */
    public static void read(byte[] bytes) {
        for (String protocol : new String[] {"PCP", "NAT-PMP", "UPnP"}) {
            for (int spoiled = 0; spoiled < 5; spoiled++) {
                map(protocol, spoiled, answer -> bytes);
            }
        }
    }

    /** Maps and releases ports on a router of which one answer, counted from 0, is changed on its way. */
    static PortMapping map(String protocol, int spoiled, UnaryOperator<byte[]> change) {
        FakeRouter router = new FakeRouter("192.168.1.20", protocol);
        RouterLink link = new RouterLink() {
            private int answers;

            @Override
            public Gateway gateway() {
                return router.gateway();
            }

            @Override
            public <T> Optional<T> ask(int port, byte[] request, Function<byte[], Optional<T>> reader) {
                return router.ask(port, request, answer -> reader.apply(pass(answer)));
            }

            @Override
            public byte[] fetch(int port, byte[] request) {
                return pass(router.fetch(port, request));
            }

            @Override
            public List<byte[]> announcements() {
                return router.announcements().stream().map(this::pass).toList();
            }

            private byte[] pass(byte[] answer) {
                return answers++ == spoiled ? change.apply(answer) : answer;
            }
        };
        PortMapper mapper = new PortMapper(link, Worlds.node(1), 51820, 51821);
        PortMapping mapping = mapper.step(false, 0);
        mapper.step(false, PortMapper.CONFIRM_MILLIS);
        router.announce();
        mapper.step(false, 2 * PortMapper.CONFIRM_MILLIS);
        mapper.release();
        return mapping;
    }
}
