<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.entrain</groupId>
    <artifactId>entrain</artifactId>
    <version>0.10.0</version>
  </parent>
  <artifactId>entrain-request</artifactId>
  <name>Entrain request</name>
  <description>One class for each command, with its options.</description>

  <properties>
    <skipITs>${skipLibraryITs}</skipITs>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.entrain</groupId>
      <artifactId>entrain-analysis</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- Its annotations declare the options. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
