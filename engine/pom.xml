<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.entrain</groupId>
    <artifactId>entrain</artifactId>
    <version>0.10.0</version>
  </parent>
  <artifactId>entrain-engine</artifactId>
  <name>Entrain engine</name>
  <description>The simulator: networks of spiking neurons and their learning. Knows no files.</description>

  <properties>
    <precision.marker>// Template: the double-precision twin is generated from this file.</precision.marker>
    <precision.twins>${project.build.directory}/generated-sources/precision</precision.twins>
    <unit-test.compiler>${optimising-compiler}</unit-test.compiler>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.entrain</groupId>
      <artifactId>entrain-config</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.hipparchus</groupId>
      <artifactId>hipparchus-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.ejml</groupId>
      <artifactId>ejml-ddense</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>double-precision-twins</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- A twin goes when its source has gone or when the rules below are newer than it. -->
                <mkdir dir="${precision.twins}"/>
                <delete quiet="true">
                  <fileset dir="${precision.twins}">
                    <or>
                      <not>
                        <present targetdir="src/main/java">
                          <regexpmapper from="^(.*)Double([^/]*)$$" to="\1Float\2" handledirsep="true"/>
                        </present>
                      </not>
                      <not>
                        <depend targetdir="${basedir}">
                          <mergemapper to="pom.xml"/>
                        </depend>
                      </not>
                    </or>
                  </fileset>
                </delete>
                <copy todir="${precision.twins}" encoding="UTF-8">
                  <fileset dir="src/main/java" includes="**/Float*.java">
                    <contains text="${precision.marker}"/>
                  </fileset>
                  <regexpmapper from="^(.*)Float([^/]*)$$" to="\1Double\2" handledirsep="true"/>
                  <filterchain>
                    <tokenfilter>
                      <replacestring from="${precision.marker}" to="// Generated from the single-precision source."/>
                      <replaceregex pattern="\bfloat(?=[A-Z]|\b)" replace="double" flags="g"/>
                      <replaceregex pattern="\bFloat(?=[A-Z]|\b)" replace="Double" flags="g"/>
                      <replaceregex pattern="\bFLOAT32\b" replace="FLOAT64" flags="g"/>
                      <replaceregex pattern="\bFloat32\b" replace="Float64" flags="g"/>
                      <replaceregex pattern="\b([0-9]+(?:\.[0-9]*)?(?:[eE][+-]?[0-9]+)?)[fF]\b" replace="\1d" flags="g"/>
                      <replaceregex pattern="\bsingle precision\b" replace="double precision" flags="g"/>
                      <replaceregex pattern="^((?:public |final |abstract |sealed |non-sealed )*(?:class|interface|record|enum) )"
                                    replace="@SuppressWarnings(&quot;cast&quot;) \1"/>
                    </tokenfilter>
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>add-double-precision-twins</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${precision.twins}</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <arg>--add-modules</arg>
            <arg>jdk.incubator.vector</arg>
          </compilerArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
