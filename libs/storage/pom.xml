<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.weir</groupId><artifactId>weir</artifactId><version>0.2.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>storage</artifactId>
  <packaging>jar</packaging>
  <name>Weir: storage</name>
  <description>The object store interface with S3 and directory implementations, and an Iceberg FileIO over it.</description>
  <dependencies>
    <dependency><groupId>dev.weir</groupId><artifactId>contracts</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>contracts</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-api</artifactId></dependency>
    <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-core</artifactId></dependency>
    <dependency><groupId>org.apache.avro</groupId><artifactId>avro</artifactId></dependency>
    <dependency><groupId>io.minio</groupId><artifactId>minio</artifactId></dependency>
    <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp-jvm</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>auth</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>http-auth-aws</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-storage-blob</artifactId></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-identity</artifactId></dependency>
    <dependency><groupId>com.azure</groupId><artifactId>azure-core-http-okhttp</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.failsafe</groupId><artifactId>failsafe</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.gaul</groupId><artifactId>s3proxy</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- This module has no Quarkus, so its tests cannot use the JBoss log manager. -->
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration><systemPropertyVariables><java.util.logging.manager>java.util.logging.LogManager</java.util.logging.manager></systemPropertyVariables></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration><systemPropertyVariables><java.util.logging.manager>java.util.logging.LogManager</java.util.logging.manager></systemPropertyVariables></configuration>
      </plugin>
      <plugin>
        <!-- Always compile the tests, because other modules depend on them. -->
        <artifactId>maven-compiler-plugin</artifactId>
        <executions><execution><id>default-testCompile</id><configuration><skip>false</skip></configuration></execution></executions>
      </plugin>
      <plugin>
        <!-- The ObjectStore contract tests, for modules with their own implementation. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
