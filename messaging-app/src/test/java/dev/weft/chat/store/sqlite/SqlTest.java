package dev.weft.chat.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class SqlTest {
    @Test
    void aQueryWorksAgainAfterItHasFailed() throws SQLException {
        try (Sql sql = new Sql(DriverManager.getConnection("jdbc:sqlite::memory:"))) {
            assertThatThrownBy(() -> sql.number("SELECT abs(?)", Long.MIN_VALUE))
                    .hasMessageContaining("overflow");
            assertThat(sql.number("SELECT abs(?)", -1)).isEqualTo(1);
        }
    }
}
