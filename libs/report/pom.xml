<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.weir</groupId><artifactId>weir</artifactId><version>0.2.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>report</artifactId>
  <packaging>jar</packaging>
  <name>Weir: report</name>
  <description>Images and documents from charts, without a browser, and files from query results.</description>
  <dependencies>
    <dependency><groupId>dev.weir</groupId><artifactId>contracts</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>access</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>types</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>crds</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>database</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.github.dokar3</groupId><artifactId>quickjs-kt-jvm</artifactId></dependency>
    <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId></dependency>
    <dependency><groupId>org.jetbrains.kotlinx</groupId><artifactId>kotlinx-coroutines-core-jvm</artifactId></dependency>
    <dependency><groupId>com.github.weisj</groupId><artifactId>jsvg</artifactId></dependency>
    <dependency><groupId>org.apache.pdfbox</groupId><artifactId>pdfbox</artifactId></dependency>
    <dependency><groupId>de.rototor.pdfbox</groupId><artifactId>graphics2d</artifactId></dependency>
    <dependency><groupId>org.apache.arrow</groupId><artifactId>arrow-c-data</artifactId></dependency>
    <dependency><groupId>org.apache.arrow</groupId><artifactId>arrow-vector</artifactId></dependency>
    <dependency><groupId>org.duckdb</groupId><artifactId>duckdb_jdbc</artifactId></dependency>
    <dependency><groupId>org.apache.arrow</groupId><artifactId>arrow-memory-netty</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>sql</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel-reader</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <!-- Packages the web app's chart code and the fonts as resources. This module's tests render with them. -->
          <execution>
            <id>pictures</id>
            <phase>process-resources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>bash</executable>
              <arguments>
                <argument>${project.basedir}/../../web/ui/build.sh</argument>
                <argument>pictures</argument>
                <argument>${project.build.outputDirectory}/dev/weir/report/image</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- This module has no Quarkus, so its tests cannot use the JBoss log manager. -->
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration><systemPropertyVariables><java.util.logging.manager>java.util.logging.LogManager</java.util.logging.manager></systemPropertyVariables></configuration>
      </plugin>
    </plugins>
  </build>
</project>
