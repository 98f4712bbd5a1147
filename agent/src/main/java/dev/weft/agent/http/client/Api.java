package dev.weft.agent.http.client;

import dev.weft.agent.decision.json.DnsJson;
import dev.weft.agent.decision.json.DomainJson;
import dev.weft.agent.decision.json.GatewaysJson;
import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.decision.json.InviteJson;
import dev.weft.agent.decision.json.InviteRequestJson;
import dev.weft.agent.decision.json.NamesJson;
import dev.weft.agent.decision.json.RecoveryJson;
import dev.weft.agent.decision.json.RecoveryKeyRequestJson;
import dev.weft.agent.decision.json.RecoveryRequestJson;
import dev.weft.agent.decision.json.RemovalJson;
import dev.weft.agent.decision.json.RendezvousJson;
import dev.weft.agent.decision.json.RevocationJson;
import dev.weft.agent.decision.json.RevocationRequestJson;
import dev.weft.agent.decision.json.RoleRequestJson;
import dev.weft.agent.decision.json.RolesJson;
import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.decision.json.ShareJson;
import dev.weft.agent.decision.json.TagsRequestJson;
import dev.weft.agent.decision.json.TakeBackJson;
import dev.weft.agent.decision.json.WithdrawalJson;
import dev.weft.agent.http.console.ConsoleJson;
import dev.weft.agent.http.json.AlertsJson;
import dev.weft.agent.http.json.CallerJson;
import dev.weft.agent.http.json.DeviceJson;
import dev.weft.agent.http.json.DnsTrialJson;
import dev.weft.agent.http.json.ExplanationJson;
import dev.weft.agent.http.json.InvitesJson;
import dev.weft.agent.http.json.LeaveJson;
import dev.weft.agent.http.json.LedgerJson;
import dev.weft.agent.http.json.LocateRequestJson;
import dev.weft.agent.http.json.LocationJson;
import dev.weft.agent.http.json.LookupJson;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.PlanJson;
import dev.weft.agent.http.json.RisksJson;
import dev.weft.agent.http.json.RotationJson;
import dev.weft.agent.http.json.SettingsJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.http.json.TagsJson;
import dev.weft.agent.plane.PlaneCheckJson;
import dev.weft.agent.plane.PlaneJson;
import dev.weft.agent.plane.PlaneRequestJson;
import dev.weft.agent.rules.AccessJson;
import dev.weft.agent.rules.EnforcementJson;
import dev.weft.agent.rules.RulesCheckJson;
import dev.weft.agent.rules.RulesDiffJson;
import dev.weft.agent.rules.RulesDraftJson;
import dev.weft.agent.rules.RulesJson;
import dev.weft.agent.rules.RulesLogJson;
import dev.weft.agent.rules.RulesRequestJson;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Every request that the commands make. These are methods, so that a command loads only the types that it needs. */
public final class Api {
    private Api() {}

    public static Call<StatusJson> status() {
        return new Call<>("GET", "/status", null, StatusJson.class);
    }

    /** The status as a tree, which spares a command that only needs the version the loading of its types. */
    public static Call<JsonNode> version() {
        return new Call<>("GET", "/status", null, JsonNode.class);
    }

    public static Call<MembersJson> members() {
        return new Call<>("GET", "/members", null, MembersJson.class);
    }

    public static Call<MemberJson> member(String name) {
        return new Call<>("GET", "/members/" + Call.escape(name), null, MemberJson.class);
    }

    public static Call<ExplanationJson> explain(String name) {
        return new Call<>("GET", "/members/" + Call.escape(name) + "/explain", null, ExplanationJson.class);
    }

    /** @param orRemoved whether a guest counts that is removed already */
    public static Call<DeviceJson> device(String name, boolean orRemoved) {
        return new Call<>("GET", "/devices/" + Call.escape(name), null, DeviceJson.class).with("removed", orRemoved);
    }

    public static Call<LookupJson> lookup(String name) {
        return new Call<>("GET", "/lookup/" + Call.escape(name), null, LookupJson.class);
    }

    public static Call<CallerJson> whois(String address) {
        return new Call<>("GET", "/whois", null, CallerJson.class).with("address", address);
    }

    public static Call<AccessJson> access(String from, String to) {
        return new Call<>("GET", "/access", null, AccessJson.class)
                .with("from", from)
                .with("to", to);
    }

    public static Call<LedgerJson> ledger() {
        return new Call<>("GET", "/ledger", null, LedgerJson.class);
    }

    public static Call<String> export() {
        return new Call<>("GET", "/export", null, String.class);
    }

    public static Call<PlanJson> plan() {
        return new Call<>("GET", "/plan", null, PlanJson.class);
    }

    public static Call<RisksJson> risks() {
        return new Call<>("GET", "/risks", null, RisksJson.class);
    }

    public static Call<AlertsJson> alerts() {
        return new Call<>("GET", "/alerts", null, AlertsJson.class);
    }

    public static Call<AlertsJson> addAlert(AlertsJson.Request request) {
        return new Call<>("POST", "/alerts", request, AlertsJson.class);
    }

    public static Call<AlertsJson> testAlerts() {
        return new Call<>("POST", "/alerts/test", Map.of(), AlertsJson.class);
    }

    public static Call<AlertsJson> removeAlert(int number) {
        return new Call<>("DELETE", "/alerts/" + number, null, AlertsJson.class);
    }

    public static Call<SettingsJson> settings() {
        return new Call<>("GET", "/settings", null, SettingsJson.class);
    }

    public static Call<SettingsJson> restart() {
        return new Call<>("POST", "/restart", Map.of(), SettingsJson.class);
    }

    public static Call<StatusJson> down() {
        return new Call<>("POST", "/down", Map.of(), StatusJson.class);
    }

    public static Call<RotationJson> rotateKey() {
        return new Call<>("POST", "/rotate-key", Map.of(), RotationJson.class);
    }

    public static Call<LocationJson> locate(LocateRequestJson request) {
        return new Call<>("POST", "/locate", request, LocationJson.class);
    }

    public static Call<PlaneJson> plane() {
        return new Call<>("GET", "/plane", null, PlaneJson.class);
    }

    public static Call<PlaneJson> usePlane(PlaneRequestJson request) {
        return new Call<>("POST", "/plane", request, PlaneJson.class);
    }

    public static Call<PlaneCheckJson> checkPlane(PlaneRequestJson request) {
        return new Call<>("POST", "/plane/check", request, PlaneCheckJson.class);
    }

    public static Call<ConsoleJson.NewLink> link(ConsoleJson.LinkRequest request) {
        return new Call<>("POST", "/console/links", request, ConsoleJson.NewLink.class);
    }

    public static Call<ConsoleJson.Listing> sessions() {
        return new Call<>("GET", "/console/sessions", null, ConsoleJson.Listing.class);
    }

    public static Call<ConsoleJson.Ended> endSession(String name) {
        return new Call<>("DELETE", "/console/sessions/" + Call.escape(name), null, ConsoleJson.Ended.class);
    }

    public static Call<ConsoleJson.Ended> endSessions() {
        return new Call<>("DELETE", "/console", null, ConsoleJson.Ended.class);
    }

    public static Call<EnforcementJson> enforcement() {
        return new Call<>("GET", "/enforcement", null, EnforcementJson.class);
    }

    public static Call<EnforcementJson> enforcementOfAll() {
        return new Call<>("GET", "/enforcement/all", null, EnforcementJson.class);
    }

    public static Call<InvitesJson> invites() {
        return new Call<>("GET", "/invites", null, InvitesJson.class);
    }

    public static Call<InviteJson> invite(InviteRequestJson request) {
        return new Call<>("POST", "/invites", request, InviteJson.class);
    }

    public static Call<WithdrawalJson> withdraw(String name) {
        return new Call<>("DELETE", "/invites/" + Call.escape(name), null, WithdrawalJson.class);
    }

    public static Call<RevocationJson> revoke(RevocationRequestJson request) {
        return new Call<>("POST", "/revocations", request, RevocationJson.class);
    }

    public static Call<RemovalJson> remove(RemovalJson.Request request) {
        return new Call<>("POST", "/removals", request, RemovalJson.class);
    }

    public static Call<TakeBackJson> takeBack(TakeBackJson.Request request) {
        return new Call<>("POST", "/take-backs", request, TakeBackJson.class);
    }

    public static Call<LeaveJson> leave() {
        return new Call<>("POST", "/leave?confirm=true", Map.of(), LeaveJson.class);
    }

    public static Call<RolesJson> roles() {
        return new Call<>("GET", "/roles", null, RolesJson.class);
    }

    public static Call<RolesJson> setRole(RoleRequestJson request) {
        return new Call<>("POST", "/roles", request, RolesJson.class);
    }

    public static Call<RecoveryJson> recover(RecoveryRequestJson request) {
        return new Call<>("POST", "/recovery", request, RecoveryJson.class);
    }

    public static Call<RolesJson> setRecoveryKey(RecoveryKeyRequestJson request) {
        return new Call<>("POST", "/recovery/key", request, RolesJson.class);
    }

    public static Call<StatusJson> acceptFork(String name) {
        return new Call<>("POST", "/members/" + Call.escape(name) + "/accept-fork", Map.of(), StatusJson.class);
    }

    public static Call<TagsJson> tags() {
        return new Call<>("GET", "/tags", null, TagsJson.class);
    }

    public static Call<TagsJson> setTags(String name, TagsRequestJson request) {
        return new Call<>("PUT", "/members/" + Call.escape(name) + "/tags", request, TagsJson.class);
    }

    public static Call<RulesJson> rules() {
        return new Call<>("GET", "/rules", null, RulesJson.class);
    }

    public static Call<RulesDraftJson> rulesDraft() {
        return new Call<>("GET", "/rules/draft", null, RulesDraftJson.class);
    }

    public static Call<RulesLogJson> rulesLog() {
        return new Call<>("GET", "/rules/log", null, RulesLogJson.class);
    }

    public static Call<RulesDiffJson> rulesDiff() {
        return new Call<>("GET", "/rules/diff", null, RulesDiffJson.class);
    }

    public static Call<RulesCheckJson> checkRules(RulesRequestJson request) {
        return new Call<>("POST", "/rules/check", request, RulesCheckJson.class);
    }

    public static Call<RulesDraftJson> mergeRules(RulesRequestJson request) {
        return new Call<>("POST", "/rules/merge", request, RulesDraftJson.class);
    }

    public static Call<RulesJson> applyRules(RulesRequestJson request) {
        return new Call<>("POST", "/rules", request, RulesJson.class);
    }

    public static Call<RulesJson> keepRules() {
        return new Call<>("POST", "/rules/keep", Map.of(), RulesJson.class);
    }

    public static Call<RoutesJson> routes() {
        return new Call<>("GET", "/routes", null, RoutesJson.class);
    }

    public static Call<RoutesJson> offerRoute(RoutesJson.Request request) {
        return new Call<>("POST", "/routes", request, RoutesJson.class);
    }

    public static Call<RoutesJson> approveRoute(RoutesJson.Request request) {
        return new Call<>("POST", "/routes/approve", request, RoutesJson.class);
    }

    public static Call<RoutesJson> removeRoute(RoutesJson.Request request) {
        return new Call<>("POST", "/routes/remove", request, RoutesJson.class);
    }

    public static Call<RoutesJson> chooseRoute(String verb, RoutesJson.Choice request) {
        return new Call<>("POST", "/routes/" + Call.escape(verb), request, RoutesJson.class);
    }

    public static Call<RoutesJson> useExit(RoutesJson.Request request) {
        return new Call<>("POST", "/exit", request, RoutesJson.class);
    }

    public static Call<GatewaysJson> gateways() {
        return new Call<>("GET", "/gateways", null, GatewaysJson.class);
    }

    public static Call<GuestsJson> guests() {
        return new Call<>("GET", "/guests", null, GuestsJson.class);
    }

    public static Call<GuestsJson.Added> addGuest(GuestsJson.Request request) {
        return new Call<>("POST", "/guests", request, GuestsJson.Added.class);
    }

    public static Call<GuestsJson.Added> renewGuest(String name, GuestsJson.Request request) {
        return new Call<>("POST", "/guests/" + Call.escape(name) + "/renew", request, GuestsJson.Added.class);
    }

    public static Call<GuestsJson> setGuest(String name, GuestsJson.Change request) {
        return new Call<>("POST", "/guests/" + Call.escape(name), request, GuestsJson.class);
    }

    public static Call<GuestsJson> removeGuest(String name) {
        return new Call<>("DELETE", "/guests/" + Call.escape(name), null, GuestsJson.class);
    }

    public static Call<GuestsJson.Added> share(ShareJson.Request request) {
        return new Call<>("POST", "/shares", request, GuestsJson.Added.class);
    }

    public static Call<GuestsJson> endShares(String name) {
        return new Call<>("DELETE", "/shares/" + Call.escape(name), null, GuestsJson.class);
    }

    public static Call<NamesJson> names() {
        return new Call<>("GET", "/names", null, NamesJson.class);
    }

    public static Call<NamesJson> addName(NamesJson.Request request) {
        return new Call<>("POST", "/names", request, NamesJson.class);
    }

    public static Call<NamesJson> removeName(String name) {
        return new Call<>("DELETE", "/names/" + Call.escape(name), null, NamesJson.class);
    }

    public static Call<DomainJson> domain() {
        return new Call<>("GET", "/domain", null, DomainJson.class);
    }

    public static Call<DomainJson> setDomain(DomainJson.Request request) {
        return new Call<>("POST", "/domain", request, DomainJson.class);
    }

    public static Call<DomainJson> removeDomain() {
        return new Call<>("DELETE", "/domain", null, DomainJson.class);
    }

    public static Call<DnsJson> dns() {
        return new Call<>("GET", "/dns", null, DnsJson.class);
    }

    public static Call<DnsJson> addDns(DnsJson.Request request) {
        return new Call<>("POST", "/dns", request, DnsJson.class);
    }

    public static Call<DnsJson> removeDns(String domain) {
        return new Call<>("DELETE", "/dns", null, DnsJson.class).with("domain", domain);
    }

    public static Call<DnsTrialJson> tryDns(DnsTrialJson.Request request) {
        return new Call<>("POST", "/dns/trial", request, DnsTrialJson.class);
    }

    public static Call<RendezvousJson> rendezvous() {
        return new Call<>("GET", "/rendezvous", null, RendezvousJson.class);
    }

    public static Call<RendezvousJson> startRendezvous(RendezvousJson.Request request) {
        return new Call<>("POST", "/rendezvous", request, RendezvousJson.class);
    }

    public static Call<RendezvousJson> stopRendezvous() {
        return new Call<>("DELETE", "/rendezvous", null, RendezvousJson.class);
    }
}
