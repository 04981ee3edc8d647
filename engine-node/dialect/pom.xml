<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.weir</groupId><artifactId>engine-node</artifactId><version>0.2.0</version></parent>
  <artifactId>engine-dialect</artifactId>
  <name>Weir: engine dialect</name>
  <description>PostgreSQL's dialect: the translation of its statements, and its functions.</description>
  <dependencies>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-analyzer</artifactId></dependency>
  </dependencies>
</project>
