<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.weir</groupId><artifactId>weir</artifactId><version>0.2.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>content</artifactId>
  <packaging>jar</packaging>
  <name>Weir: content</name>
  <description>Dashboards, notebooks and chart queries, shared by web and worker.</description>
  <dependencies>
    <dependency><groupId>dev.weir</groupId><artifactId>contracts</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>access</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>crds</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>database</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>report</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>org.eclipse.microprofile.openapi</groupId><artifactId>microprofile-openapi-api</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>io.smallrye</groupId><artifactId>jandex-maven-plugin</artifactId></plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration><systemPropertyVariables><java.util.logging.manager>java.util.logging.LogManager</java.util.logging.manager></systemPropertyVariables></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration><systemPropertyVariables><java.util.logging.manager>java.util.logging.LogManager</java.util.logging.manager></systemPropertyVariables></configuration>
      </plugin>
    </plugins>
  </build>
</project>
