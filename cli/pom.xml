<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.weir</groupId><artifactId>weir</artifactId><version>0.2.0</version></parent>
  <artifactId>cli</artifactId>
  <packaging>jar</packaging>
  <name>Weir: CLI</name>
  <description>The weir command.</description>
  <dependencies>
    <dependency><groupId>dev.weir</groupId><artifactId>contracts</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>sql</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>crds</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>client</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>config</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>datadir</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>storage</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>contracts</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version><scope>test</scope></dependency>
  </dependencies>
</project>
