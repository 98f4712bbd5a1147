package dev.weft.controlplane.virtual;

/** The thread of a loop whose turns the test takes. */
public final class IdleThread extends Thread {
    public IdleThread(Runnable loop, String name) {
        super(loop, name);
    }

    @Override
    public synchronized void start() {}
}
