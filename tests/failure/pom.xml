<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.entrain</groupId>
    <artifactId>entrain</artifactId>
    <version>0.10.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>entrain-failure-tests</artifactId>
  <name>Entrain failure tests</name>
  <description>Tests clusters of real processes under failures: killed and suspended nodes, interrupted networks, full disks and too little memory.</description>

  <properties>
    <!-- The tests share clusters, and run side by side in one JVM. -->
    <integration-test.processes>1</integration-test.processes>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.entrain</groupId>
      <artifactId>entrain-cli</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.entrain</groupId>
      <artifactId>entrain-cluster</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.entrain</groupId>
      <artifactId>entrain-experiment</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.entrain</groupId>
      <artifactId>entrain-training</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
