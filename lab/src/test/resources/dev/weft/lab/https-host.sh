#!/bin/bash
# What the page on HTTPS expects of a machine and of the internet, inside a lab node. Usage: https-host.sh ACTION [ARGUMENT…]
#   machine TREE [NEWEST] makes the programs available, and links sudo, apt, systemctl, lego and browse in /run/bin to this script
#   internet SECRET starts the name server of example.org and the certificate authority
#   service         starts a service that shows what it is told about its caller
set -euo pipefail
internet=198.18.0.5 cloud=198.18.0.3
directory=https://acme.example.org:14000/dir

daemon() { setsid "$@" </dev/null >>/run/https.log 2>&1 & }

await() {
    for _ in {1..100}; do
        ! "$@" >/dev/null 2>&1 || return 0
        sleep 0.2
    done
    tail /run/https.log >&2
    "$@"
}

listens() { [[ -n $(ss -Hltn "sport = $1") ]]; }
is_free() { ! listens "$1"; }

do_machine() {
    mount -t overlay programs -o "lowerdir=$1/usr:/usr" /usr
    mount -t tmpfs logs /var/log
    rm -rf /etc/{caddy,nginx,resolv.conf} /var/lib/{caddy,lego}
    cp -r "$1"/etc/{caddy,nginx} /etc
    echo "nameserver $internet" >/etc/resolv.conf
    printf '%s\n' 'passwd: files' 'group: files' 'hosts: files dns' >/etc/nsswitch.conf
    chmod 755 /run
    mkdir -p /run/{bin,home} /etc/cron.daily
    install "$0" /run/bin/https-host.sh
    for name in sudo apt systemctl lego browse; do ln -s https-host.sh "/run/bin/$name"; done
    [[ -n ${2:-} ]] || return 0
    # The newest builds take the place of the programs in Debian's packages, whose settings and units stay.
    ln -s "$2" /run/newest
    ln -s "$2/bin/traefik" /run/bin
    ln -s https-host.sh /run/bin/nginx
    mount --bind "$2/bin/caddy" /usr/bin/caddy
}

do_internet() {
    mkdir /run/internet && cd /run/internet
    cat >example.org.zone <<END
@ 5 SOA ns hostmaster 1 60 60 600 5
@ 5 NS ns
ns 5 A $internet
acme 5 A $internet
share 5 A $cloud
END
    cat >knot.conf <<END
server:
  listen: $internet@53
  rundir: $PWD
database:
  storage: $PWD
key:
  - id: lego
    algorithm: hmac-sha256
    secret: $1
acl:
  - id: lego
    key: lego
    action: update
zone:
  - domain: example.org
    storage: $PWD
    acl: lego
END
    daemon knotd --config knot.conf
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout acme.key -out acme.crt \
        -subj /CN=acme.example.org -addext subjectAltName=DNS:acme.example.org
    echo '{"pebble": {"listenAddress": ":14000", "managementListenAddress": ":15000", "certificate": "acme.crt", "privateKey": "acme.key",
        "httpPort": 80, "tlsPort": 443}}' >pebble.json
    # Without reuse, a renewal has to pass the challenge again.
    PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 PEBBLE_AUTHZREUSE=0 daemon pebble -config pebble.json -dnsserver "$internet:53"
    await curl -fsS --cacert acme.crt -o root.crt https://acme.example.org:15000/roots/0
}

do_service() {
    daemon perl -MIO::Socket::IP -MDigest::SHA=sha1_base64,sha256_hex -e '
        $SIG{PIPE} = $SIG{CHLD} = "IGNORE";
        my $server = IO::Socket::IP->new(LocalHost => "127.0.0.1", LocalPort => 8080, Listen => 9) or die $@;
        while (1) {
            my $client = $server->accept or next;
            next if fork;
            alarm 30;
            my $head = do { local $/ = "\r\n\r\n"; <$client> } =~ s/\r//gr;
            if ($head =~ /^upgrade: websocket/mi and $head =~ /^sec-websocket-key: (\S+)/mi) {
                my $accept = sha1_base64 $1 . "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
                print $client "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Accept: $accept=\r\n\r\n";
                read $client, my $frame, 10;
                my $text = (substr($frame, 6) ^ substr($frame, 2, 4)) . " from " . ($head =~ /^x-weft-name: (.*)/mi)[0];
                print $client pack "C C/a", 0x81, $text;
                exit;
            }
            read $client, my $body, $head =~ /^content-length: (\d+)/mi ? $1 : 0;
            print $client "HTTP/1.0 200 OK\r\nContent-Type: text/plain\r\n\r\n$head", length $body > 999 ? sha256_hex $body : $body, "\n";
            exit;
        }'
    await listens 8080
}

do_sudo() { exec "$@"; }

# The packages are unpacked already. This is what their scripts would do.
do_apt() {
    case $* in
        'install caddy')
            getent passwd caddy >/dev/null || echo 'caddy:*:4204:4204::/var/lib/caddy:/bin/false' >>/etc/passwd
            getent group caddy >/dev/null || echo 'caddy:*:4204:' >>/etc/group
            install -d -o caddy -g caddy /var/lib/caddy
            caddy_unit ExecStart daemon
            await listens 80
            ;;
        'install nginx') mkdir -p /var/{lib,log}/nginx && daemon nginx && await test -s /run/nginx.pid ;;
        'install lego cron') ;;
        *) echo "the lab has no 'apt $*'" >&2 && exit 1 ;;
    esac
}

do_systemctl() {
    case $* in
        'reload caddy') caddy_unit ExecReload ;;
        'stop caddy') caddy stop && await is_free 443 ;;
        'reload nginx') nginx -s reload ;;
        'stop nginx') nginx -s stop && await is_free 443 ;;
        'start traefik') daemon traefik && await listens 443 ;;
        *) echo "the lab has no 'systemctl $*'" >&2 && exit 1 ;;
    esac
}

# Runs a line of the package's unit as its user, on a copy of the Caddyfile that names the lab's authority.
caddy_unit() { # key, wrapper
    local words
    read -ra words < <(sed -n "s/Caddyfile/Caddyfile.lab/; s/^$1=//p" /usr/lib/systemd/system/caddy.service)
    {
        printf '{\ncert_issuer acme {\ndir %s\ntest_dir %s\n}\n' "$directory" "$directory"
        sed '1{/^{$/d;s/^/}\n/}' /etc/caddy/Caddyfile
    } >/etc/caddy/Caddyfile.lab
    # The option would print the environment into the log.
    read -ra words <<<"${words[*]/--environ/}"
    "${@:2}" setpriv --reuid caddy --regid caddy --clear-groups --inh-caps +net_bind_service --ambient-caps +net_bind_service \
        env HOME=/var/lib/caddy "${words[@]}"
}

do_nginx() { exec /run/newest/sbin/nginx -e stderr -c /etc/nginx/nginx.conf "$@"; }

# With DUE set, the certificate counts as about to expire.
lego_4() { exec /usr/bin/lego --server "$directory" "$@" ${DUE:+--days 9999 --no-random-sleep}; }

# No distribution has lego 5, so this imitates what its guide to migration says: the options follow "run", which also renews.
do_lego() {
    [[ -e /run/newest ]] || lego_4 "$@"
    [[ $1 == run ]] || { echo "lego 5 has no option or command $1" >&2 && exit 1; }
    [[ $2 != --help ]] || exec echo '   --domains string, -d string'
    if [[ -n $(compgen -G "$LEGO_PATH/certificates/*.crt") ]]; then lego_4 "${@:2}" renew; else lego_4 "${@:2}" run; fi
}

# Prints the page as a fresh Chromium shows it, whose user has imported that root, if any.
do_browse() { # URL, file of a root
    HOME=$(mktemp -d)
    mkdir -p "$HOME/.pki/nssdb"
    certutil -d "sql:$HOME/.pki/nssdb" -N --empty-password
    [[ -z ${2:-} ]] || certutil -d "sql:$HOME/.pki/nssdb" -A -t C,, -n root -i "$2"
    timeout 100 "$(command -v google-chrome || command -v chromium || command -v chromium-browser)" --headless --no-sandbox --disable-gpu --disable-quic \
        --no-first-run --disable-background-networking --disable-component-update --disable-sync --dump-dom "$1"
}

[[ $0 == *.sh ]] || set -- "${0##*/}" "$@"
"do_$1" "${@:2}"
