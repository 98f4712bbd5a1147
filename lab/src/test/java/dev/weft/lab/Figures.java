package dev.weft.lab;

/** Prints measurements to the test's output file. */
final class Figures {
    private Figures() {}

    static void report(String figure) {
        System.out.println("measured: " + figure);
    }
}
