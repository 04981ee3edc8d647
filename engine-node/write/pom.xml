<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.weir</groupId><artifactId>engine-node</artifactId><version>0.2.0</version></parent>
  <artifactId>engine-write</artifactId>
  <packaging>jar</packaging>
  <name>Weir: engine write</name>
  <description>Data files, commits, loads and table maintenance.</description>
  <dependencies>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-analyzer</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-dialect</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-execution</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>formats</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-execution</artifactId><type>test-jar</type><scope>test</scope></dependency>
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
