<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.weir</groupId><artifactId>weir</artifactId><version>0.2.0</version></parent>
  <artifactId>crds</artifactId>
  <packaging>jar</packaging>
  <name>Weir: custom resources</name>
  <description>The eight custom resources: specification, status, validation and YAML parsing.</description>
  <dependencies>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client-api</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>crd-generator-api-v2</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>contracts</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>dev.cel</groupId><artifactId>cel</artifactId></dependency>
    <dependency><groupId>org.threeten</groupId><artifactId>threetenbp</artifactId></dependency>
    <dependency><groupId>com.cronutils</groupId><artifactId>cron-utils</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>sql</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-text</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The CRDs are also read at run time, so that the parser validates against the same schema as a cluster. -->
      <resource><directory>generated</directory><targetPath>weir/crds</targetPath></resource>
    </resources>
  </build>
</project>
