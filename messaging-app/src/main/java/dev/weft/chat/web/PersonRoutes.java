package dev.weft.chat.web;

import dev.weft.chat.ChatAccess;
import dev.weft.chat.ChatDaemon;
import dev.weft.chat.Inquiry;
import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.Person;
import dev.weft.chat.core.people.People;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.program.json.Json;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.Comparator;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Routes that list people and their machines, and change this machine's claim. */
final class PersonRoutes {
    private final ChatDaemon daemon;

    PersonRoutes(ChatDaemon daemon) {
        this.daemon = daemon;
    }

    void register(RoutesConfig routes) {
        routes.get("/v1/people", context -> answer(context, chat -> json(chat, new Names(chat.view()))));
        routes.post("/v1/people/name", this::call);
        routes.post("/v1/people/link", this::link);
        routes.post("/v1/people/unlink", this::unlink);
    }

    private void answer(Context context, Inquiry<ObjectNode> inquiry) {
        Answers.give(context, 200, daemon.ask(inquiry));
    }

    private interface ClaimChange {
        void applyTo(People people, ChatAccess chat) throws ChatRefusedException;
    }

    private void change(Context context, ClaimChange wish) {
        answer(context, chat -> {
            wish.applyTo(chat.core().people(), chat);
            return json(chat, new Names(chat.core().view()));
        });
    }

    private void call(Context context) throws IOException {
        String name = Routes.text(Routes.body(context), "name");
        change(context, (people, chat) -> people.setName(name, chat.now()));
    }

    private void link(Context context) throws IOException {
        JsonNode body = Routes.body(context);
        String machine = Routes.text(body, "machine");
        String name = body.path("name").asString();
        change(context, (people, chat) -> people.link(machine(chat, machine), name, chat.now()));
    }

    /** If no machine is given, withdraws this machine's entire claim. */
    private void unlink(Context context) throws IOException {
        JsonNode body = Routes.body(context);
        String machine = body.path("machine").asString();
        change(context, (people, chat) -> {
            if (machine.isEmpty()) {
                people.unlinkAll(chat.now());
            } else {
                people.unlink(machine(chat, machine), chat.now());
            }
        });
    }

    private static NodeId machine(ChatAccess chat, String typed) {
        return new Names(chat.view()).receiver(typed);
    }

    private static ObjectNode json(ChatAccess chat, Names names) {
        People people = chat.core().people();
        ObjectNode answer = Json.object();
        ArrayNode array = answer.putArray("people");
        people.all().stream()
                .sorted(Comparator.comparing(person -> person.name().toLowerCase(Locale.ROOT)))
                .forEach(person -> array.add(json(person, names, chat)));
        ArrayNode awaited = answer.putArray("awaited");
        people.awaited().forEach(machine -> awaited.add(names.json(machine)));
        ArrayNode asking = answer.putArray("asking");
        people.asking()
                .forEach((machine, name) -> asking.add(names.json(machine).put("calls", name)));
        return answer;
    }

    private static ObjectNode json(Person person, Names names, ChatAccess chat) {
        ObjectNode json = Json.object()
                .put("name", person.name())
                .put("label", names.people().of(person))
                .put("you", person.machines().contains(chat.view().self()));
        ArrayNode machines = json.putArray("machines");
        person.machines().forEach(machine -> machines.add(names.json(machine)));
        return json;
    }
}
