package dev.weft.lab;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A form or a button of the console, with the command that matches each way to fill it in. */
final class ConsoleForm {
    final String button;
    final String command;
    final Map<String, String> required = new LinkedHashMap<>();
    final List<Change> changes = new ArrayList<>();

    /** @param value "true" or "false" for a box to tick */
    record Change(String field, String value, String command) {}

    /**
     * @param button its label for screen readers
     * @param command for the form with only its required fields filled in; KEY stands for a guest's new key
     */
    ConsoleForm(String button, String command) {
        this.button = button;
        this.command = command;
    }

    ConsoleForm requiring(String field, String value) {
        required.put(field, value);
        return this;
    }

    /** A change of one field, which the command has as these further options. */
    ConsoleForm option(String field, String value, String options) {
        return change(field, value, command + " " + options);
    }

    ConsoleForm change(String field, String value, String wholeCommand) {
        changes.add(new Change(field, value, wholeCommand));
        return this;
    }
}
