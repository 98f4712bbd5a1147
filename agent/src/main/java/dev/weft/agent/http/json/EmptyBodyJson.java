package dev.weft.agent.http.json;

/** The body of a request that needs none: an empty object or nothing at all. */
public record EmptyBodyJson() {}
