package dev.weft.agent.tcp;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.TcpSettings;
import dev.weft.agent.endpoint.EndpointSource;
import dev.weft.agent.endpoint.Search;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Health;
import dev.weft.agent.os.DelayedTask;
import dev.weft.agent.os.Host;
import dev.weft.agent.path.Hints;
import dev.weft.agent.path.TcpEndpoints;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.SelfSignedTls;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An agent's use of TCP: the listener, if the settings ask for it, and its own connection, while it needs one. In a
 * network where nobody offers TCP, it has no timer, thread or socket.
 */
public final class TcpTransport implements EndpointSource {
    private static final long POLL_MILLIS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(TcpTransport.class);

    private final ScheduledExecutorService loop;
    private final NodePlane plane;
    private final Supplier<Snapshot> snapshot;
    private final AgentConfig config;
    private final Underlay underlay;
    private final Clock clock;
    private final Supplier<DataPath> path;
    private final Health.Part findings;
    private List<Contact> contacts = List.of();
    private @Nullable Running running;
    private Runnable listener = () -> {};

    /**
     * Starts nothing yet.
     *
     * @param snapshot that of the control plane that leads
     */
    public TcpTransport(
            ScheduledExecutorService loop,
            NodePlane plane,
            Supplier<Snapshot> snapshot,
            Supplier<DataPath> path,
            AgentConfig config,
            Underlay underlay,
            Health health,
            Clock clock) {
        this.loop = loop;
        this.findings = health.register();
        this.snapshot = snapshot;
        this.plane = plane;
        this.path = path;
        this.config = config;
        this.underlay = underlay;
        this.clock = clock;
    }

    @Override
    public void start(Runnable changed) {
        listener = changed;
    }

    /** Starts once there is something to do. */
    @Override
    public Hints hints(Search search) {
        contacts = search.contacts();
        if (running == null
                && (config.tcp() != null
                        || !TcpOffer.all(snapshot.get(), contacts).isEmpty())) {
            running = new Running();
            running.poll.repeat(POLL_MILLIS);
        }
        return search.hints().withTcp(running == null ? Optional.empty() : running.fallback.endpoints());
    }

    @Override
    public void close() {
        if (running != null) {
            running.fallback.close();
            if (running.server != null) {
                running.server.close();
            }
        }
    }

    private final class Running {
        private final DelayedTask poll = new DelayedTask("tcp", loop, 0, () -> {
            if (pollForChange()) {
                listener.run();
            }
        });
        private final Fallback fallback = new Fallback(this::dial, clock.monotonicMillis());
        private final Bridge.Ports ports = new Bridge.Ports(config.listenPort(), config.controlPort());
        private final Handshake handshake = new Handshake(
                new BouncyCastleCrypto(), plane.snapshot().view().network(), plane.keys(), Entropy.secure());
        private @Nullable SSLSocketFactory tls;
        private @Nullable TcpListener server;
        private String serverProblem = "";

        private boolean pollForChange() {
            TcpSettings offered = config.tcp();
            if (offered != null) {
                serve(offered);
            }
            Optional<TcpEndpoints> before = fallback.endpoints();
            Snapshot now = snapshot.get();
            fallback.update(
                    TcpOffer.all(now, contacts), now, path.get(), plane.tunnelProbes(), clock.monotonicMillis());
            Code ofLink = fallback.endpoints().isPresent() ? Code.OVER_TCP : Code.TCP_FAILED;
            findings.set(List.of(Code.TCP_NOT_ACCEPTING.found(serverProblem), ofLink.found(fallback.report())));
            return !fallback.endpoints().equals(before);
        }

        /** A port that cannot be had does not stop the agent, which the members with UDP still need. */
        private void serve(TcpSettings offered) {
            String problem;
            try {
                if (tls == null) {
                    tls = SelfSignedTls.context(SelfSignedTls.newKeys(), "localhost")
                            .getSocketFactory();
                }
                if (server == null) {
                    server = new TcpListener(offered.listenAddress(), tls, handshake, ports, this::isMember, clock);
                    LOG.atInfo()
                            .addKeyValue("port", server.port())
                            .addKeyValue("url", offered.url())
                            .log("tcp.listening");
                }
                server.reviewConnections();
                problem = server.isFull()
                        ? TcpListener.MAX_MEMBERS + " members are connected over TCP, and no more are accepted"
                        : "";
            } catch (IOException e) {
                String reason = TcpLink.reason(e);
                problem = "members without UDP cannot connect: cannot listen on TCP port "
                        + offered.listenAddress().getPort() + " (" + reason + ")";
            }
            if (!problem.isEmpty() && !problem.equals(serverProblem)) {
                LOG.atWarn().addKeyValue("reason", problem).log("tcp.not-accepting");
            }
            serverProblem = problem;
        }

        private boolean isMember(NodeId node) {
            return snapshot.get()
                    .view()
                    .member(node)
                    .filter(MemberNames::isCurrent)
                    .isPresent();
        }

        private OutgoingConnection dial(TcpOffer offer) {
            Optional<PublicKey32> invited = contacts.stream()
                    .filter(contact -> contact.node().equals(offer.member()))
                    .map(Contact::controlKey)
                    .findFirst();
            CompletableFuture<PublicKey32> key = plane.read(
                            ledger -> ledger.record(offer.member()).map(NodeRecord::controlKey))
                    .thenApply(known -> known.or(() -> invited).orElseThrow());
            return TcpLink.open(
                    new TcpLink.Setup(
                            handshake, ports, underlay, Host.current().environment(), TcpLink::isElsewhere, poll::ask),
                    offer.member(),
                    offer.url(),
                    key);
        }
    }
}
