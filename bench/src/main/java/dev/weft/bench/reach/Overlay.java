package dev.weft.bench.reach;

/** A mesh VPN on the hosts of a lab. Its only public member is {@link Hosts#HUB}, which helps the others. */
interface Overlay {
    /** Founds the network on the hub, and starts it there. */
    void found();

    /** Gives a host its keys and settings. */
    void enrol(int node);

    void start(int node);

    /** The address of a started host inside the network. */
    String address(int node);

    /** Takes a host out of the network. */
    void remove(int node);
}
