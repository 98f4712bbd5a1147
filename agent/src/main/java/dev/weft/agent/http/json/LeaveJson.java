package dev.weft.agent.http.json;

import dev.weft.agent.rules.EnforcementJson;

/**
 * The answer to {@code POST /v1/leave?confirm=true}.
 *
 * @param known which members have confirmed that they know
 */
public record LeaveJson(StatusJson status, EnforcementJson known) {}
