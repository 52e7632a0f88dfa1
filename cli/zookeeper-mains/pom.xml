<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <!-- The file is called zookeeper-*.jar, as test harnesses and scripts look for it. -->
  <artifactId>zookeeper-mains</artifactId>
  <name>Quorate :: zookeeper-mains</name>
  <description>Main classes with ZooKeeper's names, to start a server or a tool without the scripts. Must not be on
    the same class path as ZooKeeper's own jar.</description>

  <properties>
    <module.name>io.quorate.zookeeper.mains</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.quorate</groupId>
      <artifactId>quorate-command</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- So that an old Java can say that it is too old. With `release`, records could not be used. -->
          <release combine.self="override"/>
          <source>8</source>
          <target>8</target>
          <compilerArgs combine.children="append">
            <arg>-Xlint:-options</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <!-- Adds Quorate's jars even if a runbook lists only zookeeper-*.jar and ZooKeeper's libraries. -->
              <addClasspath>true</addClasspath>
            </manifest>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
