package dev.weft.agent.diagnosis;

import dev.weft.agent.routing.Inbound;
import java.util.List;
import dev.weft.controlplane.Member;
import java.util.Optional;
import dev.weft.program.command.Remedy;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
/** The commands that bring back a member which does not answer. Only a person knows which case it is. */
final class WaysBack {
private static final String ANY = "NAME";

private WaysBack() {}

/** The mildest first. For several members, the user has to put in the name. */
static Remedy of(List<Member> absent, Snapshot snapshot) {
View view = snapshot.view();
boolean isOne = absent.size() == 1;
String name = isOne ? absent.get(0).name() : ANY;
String argument = isOne ? Names.argument(absent.get(0), view) : ANY;
Remedy ways = Remedy.PERSON;
if (absent.stream().anyMatch(member -> Inbound.of(member, view).isOpen())) {
ways = Remedy.here("If " + name + " runs at a new ADDRESS", "weft locate " + argument + " ADDRESS");
}
if (absent.stream().anyMatch(member -> !Inbound.of(member, view).isOpen())) {
ways = ways.and(callFrom(name, snapshot));
}
ways = ways.and(Remedy.on("a new machine", "If " + name + " is lost and has a backup", "weft restore FILE"));
return ways.and(Names.owner(snapshot, owner -> !isOne || !absent.contains(owner))
.or(() -> Optional.of("").filter(here -> view.owners().isRecoverable()))
.map(where -> Remedy.on(where, "If " + name + " is lost and has no backup", "weft replace " + argument))
.orElse(Remedy.PERSON));
}

/** A member behind a NAT cannot be called, so it has to learn where this machine is. */
private static Remedy callFrom(String name, Snapshot snapshot) {
View view = snapshot.view();
return view.member(snapshot.self()).filter(self -> Inbound.of(self, view).isOpen())
.flatMap(self -> self.endpoints().stream().findFirst().map(endpoint -> Remedy.on(name, "If " + name + " is online and stays away",
Remedy.quoted(List.of("weft", "locate", Names.argument(self, view), endpoint.toString())))))
.orElse(Remedy.PERSON);
}
}
