<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.weir</groupId><artifactId>engine-node</artifactId><version>0.2.0</version></parent>
  <artifactId>engine-stream</artifactId>
  <packaging>jar</packaging>
  <name>Weir: engine stream</name>
  <description>Streams, their sources and dynamic tables.</description>
  <dependencies>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-analyzer</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-federation</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-write</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-command</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.apache.avro</groupId><artifactId>avro</artifactId></dependency>
    <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp-jvm</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-execution</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-command</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
