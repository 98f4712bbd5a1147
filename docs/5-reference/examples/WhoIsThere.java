package dev.weft.example;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps a map of who is alive, and prints it whenever it changes. Needs Java 17 and Jackson:
 * {@code java -cp 'jackson/*' WhoIsThere.java}
 */
public class WhoIsThere {
    public static void main(String[] arguments) throws Exception {
        String agent = arguments.length > 0 ? arguments[0] : "http://127.0.0.1:51822";
        HttpRequest request = HttpRequest.newBuilder(URI.create(agent + "/v1/events")).build();
        Map<String, String> alive = new TreeMap<>();
        ObjectMapper mapper = new ObjectMapper();
        String event = "";
        Iterator<String> lines =
                HttpClient.newHttpClient().send(request, BodyHandlers.ofLines()).body().iterator();
        while (lines.hasNext()) {
            String line = lines.next();
            if (line.startsWith("event: ")) {
                event = line.substring(7);
            } else if (line.startsWith("data: ")) {
                JsonNode data = mapper.readTree(line.substring(6));
                if (event.equals("reset")) {
                    alive.clear();
                    data.get("members").forEach(member -> note(alive, member));
                } else if (data.has("member")) {
                    note(alive, data.get("member"));
                }
                System.out.println(event + ": " + alive);
            }
        }
    }

    static void note(Map<String, String> alive, JsonNode member) {
        if (member.get("status").asText().equals("alive")) {
            alive.put(member.get("name").asText(), member.get("meshIp6").asText());
        } else {
            alive.remove(member.get("name").asText());
        }
    }
}
