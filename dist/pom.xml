<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.weir</groupId><artifactId>weir</artifactId><version>0.2.0</version></parent>
  <artifactId>dist</artifactId>
  <packaging>jar</packaging>
  <name>Weir: distribution</name>
  <description>The container images and the release archive, and the commands that build and install them.</description>
  <dependencies>
    <dependency><groupId>dev.weir</groupId><artifactId>contracts</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>build</artifactId></dependency>
    <dependency><groupId>com.google.cloud.tools</groupId><artifactId>jib-core</artifactId><version>${jib.version}</version></dependency>
    <!-- For the HTTP client of Jib, from which the Quarkus BOM excludes it. -->
    <dependency><groupId>commons-logging</groupId><artifactId>commons-logging</artifactId></dependency>
    <!-- The bucket and the API server against which the startup caches are trained. -->
    <dependency>
      <groupId>org.gaul</groupId>
      <artifactId>s3proxy</artifactId>
      <exclusions>
        <!-- Only the in-memory store is used, without metrics or a log. -->
        <exclusion><groupId>com.azure</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.google.cloud</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.apache.sshd</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-prometheus</artifactId></exclusion>
        <exclusion><groupId>ch.qos.logback</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.slf4j</groupId><artifactId>jcl-over-slf4j</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-server-mock</artifactId>
      <exclusions>
        <exclusion><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx</artifactId></exclusion>
        <exclusion><groupId>org.junit.jupiter</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client</artifactId>
      <exclusions>
        <exclusion><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-jdk</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
    <!-- The SBOM and the third-party notices. -->
    <dependency><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-core-java</artifactId></dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-xml</artifactId>
      <exclusions>
        <!-- S3Proxy has a newer version of this parser. -->
        <exclusion><groupId>com.fasterxml.woodstox</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>org.codehaus.woodstox</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration><systemPropertyVariables><java.util.logging.manager>java.util.logging.LogManager</java.util.logging.manager></systemPropertyVariables></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration><systemPropertyVariables><java.util.logging.manager>java.util.logging.LogManager</java.util.logging.manager></systemPropertyVariables></configuration>
      </plugin>
      <plugin>
        <!-- Writes the class path of the commands, so that running them needs no Maven. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <id>class-path</id>
            <phase>prepare-package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includeTypes>jar</includeTypes>
              <outputProperty>dist.dependencies</outputProperty>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>class-path-file</id>
            <phase>package</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <resources><resource><directory>src/main/launch</directory><filtering>true</filtering></resource></resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
