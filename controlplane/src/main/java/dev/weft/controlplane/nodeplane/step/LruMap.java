package dev.weft.controlplane.nodeplane.step;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A bounded map that evicts the least recently used entry. */
public final class LruMap<K, V> {
    private final int maximum;
    private final Map<K, V> values = new LinkedHashMap<>(16, 0.75f, true);

    public LruMap(int maximum) {
        this.maximum = maximum;
    }

    @Nullable
    public V get(K key) {
        return values.get(key);
    }

    public boolean containsKey(K key) {
        return values.containsKey(key);
    }

    public void put(K key, V value) {
        values.put(key, value);
        shrink();
    }

    public V getOrCreate(K key, Function<K, V> make) {
        V known = values.get(key);
        if (known != null) {
            return known;
        }
        V made = make.apply(key);
        put(key, made);
        return made;
    }

    public void remove(K key) {
        values.remove(key);
    }

    public void retain(Predicate<K> wanted) {
        values.keySet().removeIf(wanted.negate());
    }

    public void clear() {
        values.clear();
    }

    public int size() {
        return values.size();
    }

    private void shrink() {
        if (values.size() > maximum) {
            values.remove(values.keySet().iterator().next());
        }
    }
}
