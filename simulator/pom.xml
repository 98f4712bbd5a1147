<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.weft</groupId>
    <artifactId>weft</artifactId>
    <version>0.9.0-SNAPSHOT</version>
  </parent>
  <artifactId>weft-simulator</artifactId>
  <name>weft-simulator</name>
  <description>Runs the protocol cores in virtual time, with faults drawn from a seed; not shipped</description>

  <dependencies>
    <dependency>
      <groupId>dev.weft</groupId>
      <artifactId>weft-messaging-app</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- Fakes that the unit tests use too: cheap cryptography, authors of feeds. -->
      <groupId>dev.weft</groupId>
      <artifactId>weft-controlplane</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <!-- The in-memory chat store and its invariants. -->
      <groupId>dev.weft</groupId>
      <artifactId>weft-messaging-app</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
    </dependency>
  </dependencies>
</project>
