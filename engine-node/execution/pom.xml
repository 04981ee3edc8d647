<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.weir</groupId><artifactId>engine-node</artifactId><version>0.2.0</version></parent>
  <artifactId>engine-execution</artifactId>
  <packaging>jar</packaging>
  <name>Weir: engine execution</name>
  <description>Scan planning, DuckDB sessions and the file cache.</description>
  <dependencies>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-analyzer</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-dialect</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-federation</artifactId></dependency>
    <dependency><groupId>org.apache.parquet</groupId><artifactId>parquet-format-structures</artifactId></dependency>
    <dependency><groupId>org.apache.arrow</groupId><artifactId>arrow-c-data</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-trino</artifactId><scope>test</scope></dependency>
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
