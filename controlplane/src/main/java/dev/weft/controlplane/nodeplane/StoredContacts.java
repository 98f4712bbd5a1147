package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.invite.Contact;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** {@link Enrolment#contacts} for a caller that asks every few seconds: the file is parsed only after a change. */
public final class StoredContacts implements Supplier<List<Contact>> {
    private final Path stateFolder;
    private List<?> readVersion = List.of();
    private List<Contact> contacts = List.of();

    public StoredContacts(Path stateFolder) {
        this.stateFolder = stateFolder;
    }

    @Override
    public List<Contact> get() {
        List<?> version = StateFolder.membershipVersion(stateFolder);
        if (!version.equals(readVersion)) {
            contacts = Enrolment.contacts(stateFolder);
            readVersion = version;
        }
        return contacts;
    }
}
