package dev.weft.controlplane;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fields of one shelf of {@link Facts}. It reads them once, since one status asks for the guests dozens of times.
 */
final class StatedFacts extends AbstractList<Fact<Map<String, String>>> {
    private final List<Fact<Map<String, String>>> fields;
    private volatile @Nullable Reading<?> last;

    private record Reading<T>(Topic<T> topic, List<Fact<T>> facts) {}

    StatedFacts(List<Fact<Map<String, String>>> fields) {
        this.fields = List.copyOf(fields);
    }

    @Override
    public Fact<Map<String, String>> get(int index) {
        return fields.get(index);
    }

    @Override
    public int size() {
        return fields.size();
    }

    @SuppressWarnings("unchecked") // equal topics have the same reader, and so the same type
    <T> List<Fact<T>> readAs(Topic<T> topic) {
        Reading<?> known = last;
        if (known == null || !known.topic.equals(topic)) {
            known = new Reading<>(topic, read(topic));
            last = known;
        }
        return ((Reading<T>) known).facts;
    }

    private <T> List<Fact<T>> read(Topic<T> topic) {
        List<Fact<T>> facts = new ArrayList<>();
        for (var fact : fields) {
            try {
                facts.add(new Fact<>(fact.key(), topic.reader().apply(fact.key(), fact.value()), fact.entry()));
            } catch (IllegalArgumentException e) {
                // Left out, so that it has no effect.
            }
        }
        return facts;
    }
}
