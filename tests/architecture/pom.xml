<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.entrain</groupId>
    <artifactId>entrain</artifactId>
    <version>0.10.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>entrain-architecture-tests</artifactId>
  <name>Entrain architecture tests</name>
  <description>Checks the dependencies between the packages of all modules, and the names of classes in the documents for developers.</description>

  <properties>
    <!-- Each JVM would read all classes again. -->
    <integration-test.processes>1</integration-test.processes>
    <integration-test.compiler>${fast-compiler}</integration-test.compiler>
  </properties>

  <dependencies>
    <!-- It uses all other modules. -->
    <dependency>
      <groupId>io.entrain</groupId>
      <artifactId>entrain-cli</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
      <version>1.5.1</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
