<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.weir</groupId><artifactId>engine-node</artifactId><version>0.2.0</version></parent>
  <artifactId>engine-analyzer</artifactId>
  <packaging>jar</packaging>
  <name>Weir: engine analyzer</name>
  <description>Parsing, name resolution, sessions and results.</description>
  <dependencies>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-text</artifactId></dependency>
    <dependency><groupId>org.apache.arrow</groupId><artifactId>arrow-memory-netty</artifactId></dependency>
    <dependency><groupId>org.apache.arrow</groupId><artifactId>arrow-c-data</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
