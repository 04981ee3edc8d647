<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.weir</groupId><artifactId>engine-node</artifactId><version>0.2.0</version></parent>
  <artifactId>engine-trino</artifactId>
  <packaging>jar</packaging>
  <name>Weir: engine trino</name>
  <description>Parsing, execution and access control for Trino clusters.</description>
  <dependencies>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-analyzer</artifactId></dependency>
    <dependency><groupId>io.trino</groupId><artifactId>trino-parser</artifactId></dependency>
  </dependencies>
</project>
