package dev.weft.agent.http.json;

import java.util.List;

/** What the loss of a machine would cost; empty unless this machine is an owner. */
public record RisksJson(List<FindingJson> risks) {}
