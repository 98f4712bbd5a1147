package dev.weft.agent.world;

import dev.weft.controlplane.surroundings.Surroundings;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.AbstractSelectableChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Waits in virtual time for channels of {@link VirtualSockets}. */
final class VirtualSelector extends AbstractSelector {
    private final List<Key> keys = new ArrayList<>();
    private final Set<SelectionKey> selected = new LinkedHashSet<>();
    private final Bell bell = new Bell();
    private final Runnable ring = bell::ring;
    private boolean isWoken;

    private final class Key extends AbstractSelectionKey {
        final SelectableChannel channel;
        final VirtualSockets.Pollable state;
        int interest;

        Key(SelectableChannel channel, int interest) {
            this.channel = channel;
            this.state = (VirtualSockets.Pollable) channel;
            this.interest = interest;
        }

        @Override
        public SelectableChannel channel() {
            return channel;
        }

        @Override
        public Selector selector() {
            return VirtualSelector.this;
        }

        @Override
        public int interestOps() {
            return interest;
        }

        @Override
        public SelectionKey interestOps(int operations) {
            interest = operations;
            return this;
        }

        @Override
        public int readyOps() {
            return isValid() ? state.readyOps() & interest : 0;
        }
    }

    VirtualSelector(SelectorProvider provider) {
        super(provider);
    }

    @Override
    protected SelectionKey register(AbstractSelectableChannel channel, int operations, Object attachment) {
        Key key = new Key(channel, operations);
        key.attach(attachment);
        key.state.bell().listeners.add(ring);
        keys.add(key);
        return key;
    }

    private void forget(Key key) {
        key.state.bell().listeners.remove(ring);
        keys.remove(key);
        selected.remove(key);
        deregister(key);
    }

    private int take(Consumer<SelectionKey> action, long millis) {
        requireOpen();
        if (!cancelledKeys().isEmpty()) {
            keys.stream().filter(key -> !key.isValid()).toList().forEach(this::forget);
            cancelledKeys().clear();
        }
        VirtualThread thread = VirtualThread.current();
        thread.waitFor(() -> isWoken || thread.isInterrupted() || hasReady(), millis, bell);
        isWoken = false;
        int count = 0;
        for (Key key : List.copyOf(keys)) {
            if (key.readyOps() != 0) {
                action.accept(key);
                count++;
            }
        }
        return count;
    }

    private boolean hasReady() {
        for (Key key : keys) {
            if (key.readyOps() != 0) {
                return true;
            }
        }
        return false;
    }

    private void requireOpen() {
        if (!isOpen()) {
            throw new ClosedSelectorException();
        }
    }

    @Override
    public int select(Consumer<SelectionKey> action, long millis) {
        return take(action, millis == 0 ? Surroundings.FOREVER : millis);
    }

    @Override
    public int select(long millis) {
        return select(selected::add, millis);
    }

    @Override
    public int select() {
        return select(0);
    }

    @Override
    public int selectNow(Consumer<SelectionKey> action) {
        return take(action, 0);
    }

    @Override
    public int selectNow() {
        return selectNow(selected::add);
    }

    @Override
    public Selector wakeup() {
        isWoken = true;
        bell.ring();
        return this;
    }

    @Override
    public Set<SelectionKey> keys() {
        return new LinkedHashSet<>(keys);
    }

    @Override
    public Set<SelectionKey> selectedKeys() {
        return selected;
    }

    @Override
    protected void implCloseSelector() {
        List.copyOf(keys).forEach(this::forget);
        wakeup();
    }
}
