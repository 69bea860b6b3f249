<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.entrain</groupId>
    <artifactId>entrain</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>entrain-recordings</artifactId>
  <packaging>pom</packaging>
  <name>Entrain recordings</name>
  <description>Leads projects that depend on this released artifact to the one that now brings its classes.</description>

  <distributionManagement>
    <relocation>
      <artifactId>entrain-experiment</artifactId>
    </relocation>
  </distributionManagement>
</project>
