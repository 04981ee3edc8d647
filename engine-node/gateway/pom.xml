<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.weir</groupId><artifactId>engine-node</artifactId><version>0.2.0</version></parent>
  <artifactId>engine-gateway</artifactId>
  <packaging>jar</packaging>
  <name>Weir: engine gateway</name>
  <description>The gateway, the compute server, their assembly and the internal protocols.</description>
  <dependencies>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-analyzer</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-dialect</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-federation</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-trino</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-execution</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-acceleration</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-write</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-command</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-inprocess</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-federation</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-execution</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-command</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
