package dev.weft.lab;

import java.util.Locale;

/** A way in which machines are set up. The programs of each are started by {@code host-profile.sh}. */
enum HostProfile {
    RP_FILTER_0("`rp_filter` 0"),
    RP_FILTER_1("`rp_filter` 1"),
    RP_FILTER_2("`rp_filter` 2"),
    UFW("ufw"),
    FIREWALLD("firewalld"),
    NFTABLES("nftables, dropping by default"),
    DOCKER("Docker"),
    NETWORKMANAGER("NetworkManager"),
    NETWORKD("systemd-networkd"),
    RESOLVED("systemd-resolved"),
    RADVD("router advertisements"),
    WG_QUICK("wg-quick with the default route"),
    WG_QUICK_LATER("wg-quick, started later"),
    OPENVPN("OpenVPN with the default route");

    /** Its row in the manual's table. */
    final String title;

    HostProfile(String title) {
        this.title = title;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The value for all machines. The programs meet the strictest check. */
    String rpFilter() {
        return name().startsWith("RP_FILTER_") ? name().substring(name().length() - 1) : "1";
    }
}
