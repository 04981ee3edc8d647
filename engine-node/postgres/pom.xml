<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.weir</groupId><artifactId>engine-node</artifactId><version>0.2.0</version></parent>
  <artifactId>engine-postgres</artifactId>
  <packaging>jar</packaging>
  <name>Weir: engine postgres</name>
  <description>The PostgreSQL protocol endpoint.</description>
  <dependencies>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-analyzer</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-dialect</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-execution</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-write</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-gateway</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-execution</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-command</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-gateway</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
