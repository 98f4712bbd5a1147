/** The modules that version 0.6 brought along. */
module dependent {
    requires com.fasterxml.jackson.databind;
    requires com.fasterxml.jackson.dataformat.cbor;
    requires com.sun.jna;
    requires java.sql;
    requires org.bouncycastle.provider;
    requires org.jspecify;
    requires org.slf4j;
    requires org.xerial.sqlitejdbc;
    requires weft.controlplane;
}
