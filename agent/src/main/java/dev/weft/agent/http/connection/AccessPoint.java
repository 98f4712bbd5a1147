package dev.weft.agent.http.connection;

import jakarta.servlet.http.HttpServletRequest;

/** Where a request arrived, which determines what it may do. */
enum AccessPoint {
    /** The Unix socket: full access for anyone who can open it. */
    SOCKET,
    /** The chat's Unix socket: the members, and the announcement of the chat. */
    CHAT,
    /** The TCP port for programs on this machine: health and who is up, and more in a session. */
    LOCAL,
    /** The TCP port on the mesh addresses: metrics and health only. */
    MESH,
    /** The console's TCP port on a mesh address: only for devices that have a link or a session. */
    DEVICE;

    private static final String ATTRIBUTE = AccessPoint.class.getName();

    String attribute() {
        return ATTRIBUTE;
    }

    static AccessPoint of(HttpServletRequest request) {
        return request.getAttribute(ATTRIBUTE) instanceof AccessPoint accessPoint ? accessPoint : SOCKET;
    }
}
