package dev.weft.lab;

import static dev.weft.lab.HttpsLab.CLOUD;
import static dev.weft.lab.HttpsLab.INTERNET;
import static dev.weft.lab.HttpsLab.LAPTOP;
import static dev.weft.lab.HttpsLab.PHONE;
import static dev.weft.lab.HttpsLab.PUBLIC_ROOT;
import static dev.weft.lab.HttpsLab.SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.LongForm;
import dev.weft.controlplane.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/3-how-to/https.md, block by block, with the real Caddy, nginx, Traefik, lego and Chromium. */
@Tag("lab")
@LongForm
@Timeout(900)
class HttpsLabTest {
    private static final String OWN = "https://photos.home.example.org";
    private static final String PRIVATE = "https://photos.weft";
    private static final String PUBLIC = "https://share.example.org";
    private static final String CADDYFILE = "/etc/caddy/Caddyfile";
    private static final String JOB = "/etc/cron.daily/certificate";
    private static final String SITE = "/etc/traefik/sites/photos.yml";
    private static final String RELOAD = "sudo systemctl reload caddy";

    private final Set<String> used = new HashSet<>();
    private String page;

    @AutoClose
    private HttpsLab lab;

    @TempDir
    private Path scratch;

    @Test
    void everyRecipeWorksWithDebiansPrograms() throws IOException {
        followThePage(false);
        aRevokedMemberGetsNothing();
    }

    @Test
    void everyRecipeWorksWithTheNewestPrograms() throws IOException {
        Prerequisite.require(
                Files.exists(HttpsLab.NEWEST.resolve("installed")),
                "the newest Caddy, nginx and Traefik, which ./run fetches if micromamba is on the PATH");
        followThePage(true);

        changeToTraefik();
        renews();
        knowsItsCallers();
        aStoppedAgentCloses(500);
        traefiksDefaultsLetNobodyChooseAnIdentity();
        assertThat(used).containsAll(blocks());
    }

    private void followThePage(boolean isNewest) throws IOException {
        Prerequisite.require(Files.exists(HttpsLab.PROGRAMS), "Caddy, nginx, lego, Pebble and Knot");
        page = Files.readString(Path.of("../docs/3-how-to/https.md"));
        lab = new HttpsLab(scratch);
        lab.start(isNewest);
        Figures.report(lab.run(SERVER, "caddy version; nginx -v; ! type traefik >/dev/null 2>&1 || traefik version"));

        prepare();
        withoutADomain();
        theIntermediateVouchesForNothingElse();
        withOwnDomain();
        renews();
        knowsItsCallers();
        publish();
        aStoppedAgentCloses(502);

        changeToNginx();
        renews();
        knowsItsCallers();
        aStoppedAgentCloses(500);
    }

    private void prepare() {
        block("weft name add").lines().forEach(command -> lab.run(LAPTOP, command));
        type(SERVER, "sudo apt install caddy");
        save(SERVER, "/etc/caddy/caller", block("request_header"));
        lab.settle();
    }

    private void withoutADomain() {
        type(SERVER, "sudo sh");
        save(SERVER, CADDYFILE, block("{\n    skip_install_trust"));
        type(SERVER, RELOAD);
        assertThat(lab.run(SERVER, "ss -Hltne 'sport = 443'"))
                .contains("uid:" + lab.run(SERVER, "id -u caddy").strip());
        for (int node : List.of(LAPTOP, PHONE)) {
            lab.write(node, "/run/home/root.crt", lab.run(SERVER, "cat /etc/caddy/root.crt"));
        }
        Eventually.holds(() -> assertThat(type(LAPTOP, "curl --cacert")).contains("X-Weft-Tags: family"));
        opensOnlyWithRoot(PRIVATE, "root.crt");
        carriesEverything("photos.weft", "root.crt", "laptop");
    }

    private void theIntermediateVouchesForNothingElse() {
        assertThat(lab.run(SERVER, "grep -rl 'PRIVATE KEY' /etc/caddy").lines())
                .containsExactly("/etc/caddy/intermediate.key");
        assertThat(verify("DNS:wiki.server.weft")).contains("stdin: OK");
        for (String name : List.of("DNS:www.example.org", "DNS:laptop.weft", "IP:198.18.0.2", "IP:2001:db8::2")) {
            assertThat(verify(name)).contains("subtree violation");
        }
    }

    private String verify(String name) {
        return lab.attempt(SERVER, """
                cd /etc/caddy
                openssl req -config /dev/null -x509 -key intermediate.key -CA intermediate.crt -CAkey intermediate.key \
                    -subj /CN=leaf -addext subjectAltName=%s | openssl verify -CAfile root.crt -untrusted intermediate.crt
                """.formatted(name)).output();
    }

    private void withOwnDomain() {
        type(LAPTOP, "weft domain set");
        type(LAPTOP, "sudo weft dns accept");
        save(SERVER, CADDYFILE, block("{\n    servers"));
        type(SERVER, "sudo apt install lego");
        save(SERVER, JOB, block("#!/bin/sh").replace("YOUR-SECRET", HttpsLab.DNS_SECRET));
        type(SERVER, "sudo " + JOB);
        Eventually.holds(() -> assertThat(type(LAPTOP, "curl " + OWN)).contains("X-Weft-Tags: family"));
        opensOnlyWithRoot(OWN, PUBLIC_ROOT);
    }

    private void opensOnlyWithRoot(String url, String root) {
        assertThat(browse(LAPTOP, url, root))
                .contains("X-Weft-Name: laptop", "X-Weft-Kind: member", "X-Weft-Tags: family");
        assertThat(browse(PHONE, url, root))
                .contains("X-Weft-Name: phone", "X-Weft-Kind: guest", "X-Weft-Tags: family");
        for (int node : List.of(LAPTOP, PHONE)) {
            assertThat(browse(node, url, ""))
                    .contains("ERR_CERT_AUTHORITY_INVALID")
                    .doesNotContain("X-Weft");
        }
    }

    /** In the background, because a browser on a busy machine may take longer than a lab's command is given. */
    private String browse(int node, String url, String root) {
        lab.run(node, "rm -f page; (browse %s %s || true; mv loading page) >loading 2>&1 &".formatted(url, root));
        Eventually.holdsWithin(Duration.ofMinutes(2), () -> lab.run(node, "test -e page"));
        return lab.run(node, "cat page");
    }

    private void renews() {
        String first = servedSerial();
        assertThat(lab.run(SERVER, "run-parts --exit-on-error --regex '^certificate$' /etc/cron.daily"))
                .contains("no renewal");
        assertThat(lab.run(SERVER, "DUE=yes " + JOB)).contains("Server responded with a certificate");
        Eventually.holds(() -> assertThat(servedSerial()).isNotEqualTo(first));
    }

    private String servedSerial() {
        return lab.run(
                LAPTOP, "openssl s_client photos.home.example.org:443 2>/dev/null | openssl x509 -noout -serial");
    }

    private void knowsItsCallers() {
        assertThat(lab.run(SERVER, "ss -Hlun 'sport = 443'")).as("HTTP/3").isEmpty();
        // The name stands for IPv4 alone, but a member on version 0.8 still calls by IPv6.
        String byIpv6 = " --connect-to '::[" + lab.network.identity(SERVER).meshIp6() + "]:'";
        for (String family : List.of(" -4", byIpv6)) {
            assertThat(identity(fetch(LAPTOP, OWN + family)))
                    .containsExactly(
                            "X-Weft-Id: " + lab.network.identity(LAPTOP).id(),
                            "X-Weft-Kind: member",
                            "X-Weft-Name: laptop",
                            "X-Weft-Tags: family");
        }
        List<String> phone = identity(fetch(PHONE, OWN));
        assertThat(phone).hasSize(4).contains("X-Weft-Name: phone", "X-Weft-Tags: family");
        for (String more : List.of(" --http2", " --http1.1 -H 'Connection: X-Weft-Tags, x-weft-address'")) {
            assertThat(identity(fetch(PHONE, OWN + claims() + more))).as(more).isEqualTo(phone);
        }
        assertThat(fetch(
                        PHONE,
                        OWN + "/albums?year=1 -d caption=beach -H 'Origin: " + OWN + "' -b c=" + "x".repeat(4_000)))
                .contains("POST /albums?year=1 ", "caption=beach", "Cookie: c=x", "X-Weft-Name: phone");
        carriesEverything("photos.home.example.org", PUBLIC_ROOT, "laptop");
        for (int node : List.of(CLOUD, SERVER)) {
            assertThat(fetch(node, throughMesh() + claims())).contains("status 403");
        }
        assertThat(fetch(INTERNET, besideMesh() + claims())).contains("status 403");
    }

    /** An upload, a WebSocket, and the truth about where a request comes from. */
    private void carriesEverything(String host, String root, String caller) {
        int node = caller.isEmpty() ? INTERNET : LAPTOP;
        String url = "https://%s -4 --cacert %s".formatted(host, root);
        String digest = lab.run(node, "head -c 3000000 /dev/urandom >photo; sha256sum photo")
                .split(" ", 2)[0];
        assertThat(fetch(node, url + " --data-binary @photo -H Expect:")).contains("status 200", digest);

        String address =
                caller.isEmpty() ? "198.18.0.5" : lab.network.identity(LAPTOP).meshIp4();
        assertThat(fetch(node, url + " -H{X-Forwarded-{For,Proto,Host},X-Real-IP,Forwarded}:203.0.113.66"))
                .contains("X-Forwarded-For: " + address + "\n", "X-Forwarded-Proto: https")
                .doesNotContain("203.0.113.66");

        // The key and its answer are the example of RFC 6455. The frame has a mask of zeros.
        assertThat(lab.attempt(node, """
                rm -f heard
                {
                    printf '%%s\\r\\n' 'GET / HTTP/1.1' 'Host: %1$s' 'Connection: Upgrade' 'Upgrade: websocket' \
                        'Sec-WebSocket-Version: 13' 'Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==' ''
                    timeout 10 sh -c 'until grep -qs " 101 " heard; do sleep 0.1; done'
                    printf '\\x81\\x84\\0\\0\\0\\0ping'
                    timeout 10 sh -c 'until grep -qs "ping from" heard; do sleep 0.1; done'
                } | openssl s_client -quiet -no_ign_eof -nocommands %1$s:443 >heard
                cat heard
                """.formatted(host)).output())
                .contains("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=", "ping from " + caller);
    }

    private void publish() {
        type(LAPTOP, "weft tag set cloud");
        save(SERVER, CADDYFILE, lab.run(SERVER, "cat " + CADDYFILE) + block("http://:8081"));
        type(CLOUD, "sudo apt install caddy");
        save(CLOUD, CADDYFILE, block("share.example.org"));
        type(SERVER, RELOAD);
        type(CLOUD, RELOAD);
        Eventually.holds(() -> assertThat(type(INTERNET, "curl " + PUBLIC)).contains("Host: share.example.org"));
        for (String seen : List.of(fetch(INTERNET, PUBLIC), fetch(INTERNET, PUBLIC + claims()))) {
            assertThat(seen).contains("status 200", "X-Forwarded-For: 198.18.0.5\n", "X-Forwarded-Proto: https");
            assertThat(identity(seen)).isEmpty();
        }
        carriesEverything("share.example.org", PUBLIC_ROOT, "");
        assertThat(fetch(INTERNET, PUBLIC + " -H 'Host: photos.home.example.org'"))
                .doesNotContain("GET /");
        assertThat(fetch(INTERNET, "http://198.18.0.2:8081")).contains("status 403");
        assertThat(fetch(CLOUD, throughMesh())).contains("status 403");
    }

    private void aStoppedAgentCloses(int status) {
        lab.network.stop(SERVER);
        for (int node : List.of(LAPTOP, PHONE)) {
            assertThat(fetch(node, OWN + claims())).contains("status " + status).doesNotContain("GET /");
        }
        lab.network.start(SERVER);
        awaitPage(LAPTOP, OWN);
        awaitPage(PHONE, OWN);
    }

    private void changeToNginx() {
        lab.run(SERVER, "systemctl stop caddy; apt install nginx");
        save(SERVER, "/etc/nginx/conf.d/photos.conf", block("server {"));
        assertThat(page).contains("the last two lines of the daily job with `systemctl reload nginx`");
        save(SERVER, JOB, lab.run(SERVER, "head -n -2 " + JOB) + "systemctl reload nginx\n");
        type(SERVER, "sudo " + JOB);
        awaitPage(LAPTOP, OWN);
    }

    private void changeToTraefik() {
        lab.run(SERVER, "systemctl stop nginx; mkdir -p /etc/traefik/sites");
        save(SERVER, "/etc/traefik/traefik.yml", block("entryPoints:"));
        save(SERVER, SITE, block("http:\n"));
        lab.run(SERVER, "systemctl start traefik");
        assertThat(page).contains("the last two lines of the daily job with `touch " + SITE + "`");
        save(SERVER, JOB, lab.run(SERVER, "head -n -1 " + JOB) + "touch " + SITE + "\n");
        type(SERVER, "sudo " + JOB);
        awaitPage(LAPTOP, OWN);
    }

    private void traefiksDefaultsLetNobodyChooseAnIdentity() {
        save(SERVER, SITE, block("http:\n").replaceAll(" *(trustForward|authRe).*\n", ""));
        Eventually.holds(
                () -> assertThat(fetch(LAPTOP, OWN)).contains("status 200").doesNotContain("X-Weft"));
        assertThat(fetch(CLOUD, throughMesh() + claims())).contains("status 403");
        assertThat(fetch(INTERNET, besideMesh() + claims())).contains("status 403");
    }

    private void aRevokedMemberGetsNothing() {
        lab.run(LAPTOP, "weft tag set cloud family");
        awaitPage(CLOUD, throughMesh());
        // It does not learn of its revocation, and keeps its end of the tunnel.
        lab.network.stop(CLOUD);
        awaitPage(CLOUD, throughMesh());
        lab.run(LAPTOP, "weft revoke cloud --yes");
        Eventually.holds(() -> assertThat(fetch(CLOUD, throughMesh())).contains("status 000"));
        assertThat(fetch(CLOUD, besideMesh() + claims())).contains("status 403");
        awaitPage(LAPTOP, OWN);
    }

    /** For a member that has not accepted the domain. */
    private String throughMesh() {
        return OWN + " --connect-to ::" + lab.network.identity(SERVER).meshIp4() + ":";
    }

    private static String besideMesh() {
        return OWN + " --connect-to ::198.18.0.2:";
    }

    /** Options of curl, for the shell to expand, with which a caller claims to be somebody else. */
    private String claims() {
        return " -HX{-,_,.}Weft{-,_,.}{Id,Name,Kind,Tags}:admins -Hx-weft-tags:family"
                + " -H{X-Weft-Address,X_Weft_Address,X-Forwarded-For,X-Real-IP}:"
                + lab.network.identity(LAPTOP).meshIp4();
    }

    private static List<String> identity(String request) {
        return request.lines()
                .filter(line -> line.matches("(?i)x.weft.*"))
                .sorted()
                .toList();
    }

    private String fetch(int node, String arguments) {
        return lab.attempt(node, "curl -sS -m 8 -w 'status %{http_code}' " + arguments)
                .output();
    }

    private void awaitPage(int node, String arguments) {
        Eventually.holds(() -> assertThat(fetch(node, arguments)).contains("X-Weft-Tags: family"));
    }

    private String type(int node, String beginning) {
        return lab.run(node, block(beginning));
    }

    private void save(int node, String path, String text) {
        assertThat(page).contains("`" + path + "`");
        lab.write(node, path, text);
    }

    private String block(String beginning) {
        List<String> found =
                blocks().stream().filter(block -> block.startsWith(beginning)).toList();
        assertThat(found).as(beginning).hasSize(1);
        used.addAll(found);
        return found.get(0);
    }

    private List<String> blocks() {
        return Pattern.compile("```\\w*\n(.*?)```", Pattern.DOTALL)
                .matcher(page)
                .results()
                .map(block -> block.group(1))
                .distinct()
                .toList();
    }
}
