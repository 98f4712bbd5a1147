package dev.weft.agent.http.json;

import dev.weft.controlplane.Endpoint;

/**
 * The location of the agent's page.
 *
 * @param url to be opened in a browser on this machine
 */
public record PageJson(String url) {
    /** The page of an agent that listens on {@code local}. */
    public static PageJson at(Endpoint local) {
        return new PageJson("http://" + local + "/");
    }
}
