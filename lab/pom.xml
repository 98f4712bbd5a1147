<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.weft</groupId>
    <artifactId>weft</artifactId>
    <version>0.9.0-SNAPSHOT</version>
  </parent>
  <artifactId>weft-lab</artifactId>
  <name>weft-lab</name>
  <description>The command weft lab, the tests of whole agents, and the checks that need all shipped modules</description>

  <dependencies>
    <dependency>
      <groupId>dev.weft</groupId>
      <artifactId>weft-agent</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- A router, old state, and a way to run commands. -->
      <groupId>dev.weft</groupId>
      <artifactId>weft-agent</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- Cheap cryptography for tests. -->
      <groupId>dev.weft</groupId>
      <artifactId>weft-controlplane</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- The house rules judge the chat too. Its libraries are its own affair. -->
      <groupId>dev.weft</groupId>
      <artifactId>weft-messaging-app</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- A browser for tests. -->
      <groupId>dev.weft</groupId>
      <artifactId>weft-messaging-app</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>weft-lab</finalName>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- This jar bundles no library. -->
            <id>notices</id>
            <phase>none</phase>
          </execution>
          <execution>
            <!-- target/manual: a page for man of each command, and the shells' completions. -->
            <id>manual</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <mainClass>dev.weft.agent.cli.manual.Manual</mainClass>
              <arguments>
                <argument>${project.build.directory}/manual</argument>
                <argument>${project.version}</argument>
                <argument>dev.weft.agent.cli.Weft</argument>
                <argument>/etc/weft/weft.toml, /var/lib/weft/weft, /run/weft/weft.sock</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- The chat's, by the same means. -->
            <id>chat-manual</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <classpathScope>test</classpathScope>
              <mainClass>dev.weft.agent.cli.manual.Manual</mainClass>
              <arguments>
                <argument>${project.build.directory}/manual</argument>
                <argument>${project.version}</argument>
                <argument>dev.weft.chat.cli.WeftChat</argument>
                <argument>~/.local/state/weft-chat, /run/weft/weft.sock</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- For ./run test: the lab tests of all modules in one queue, the longest first. -->
      <id>lab-pool</id>
      <properties>
        <skipTests>false</skipTests>
      </properties>
      <dependencies>
        <!-- The chat's own library. -->
        <dependency>
          <groupId>org.jline</groupId>
          <artifactId>jline-reader</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <dependenciesToScan>
                <dependency>dev.weft:weft-agent:test-jar</dependency>
                <dependency>dev.weft:weft-messaging-app:test-jar</dependency>
              </dependenciesToScan>
              <!-- The order is that of target/.surefire-order, which tools/passes.sh writes. -->
              <runOrder>balanced</runOrder>
              <runOrderStatisticsFileChecksum>order</runOrderStatisticsFileChecksum>
              <basedir>${project.build.directory}</basedir>
              <workingDirectory>${project.basedir}</workingDirectory>
              <systemPropertyVariables>
                <!-- As in messaging-app/pom.xml. -->
                <org.sqlite.tmpdir>${project.build.directory}</org.sqlite.tmpdir>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
