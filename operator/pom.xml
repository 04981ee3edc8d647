<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>dev.weir</groupId><artifactId>weir</artifactId><version>0.2.0</version></parent>
  <artifactId>operator</artifactId>
  <packaging>quarkus</packaging>
  <name>Weir: operator</name>
  <description>Reconciles the custom resources in a Kubernetes cluster.</description>
  <dependencies>
    <dependency><groupId>dev.weir</groupId><artifactId>contracts</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>contracts</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>client</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>apply</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>crds</artifactId></dependency>
    <dependency><groupId>io.javaoperatorsdk</groupId><artifactId>operator-framework-core</artifactId></dependency>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-jdk</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-rest</artifactId></dependency>
    <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-smallrye-health</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient</artifactId></dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>simpleclient_common</artifactId></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>cluster</artifactId><scope>test</scope></dependency>
    <!-- A real meta group, for tests of membership changes. -->
    <dependency><groupId>dev.weir</groupId><artifactId>meta-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-gateway</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-flight</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.weir</groupId><artifactId>engine-postgres</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>io.quarkus.platform</groupId><artifactId>quarkus-maven-plugin</artifactId><extensions>true</extensions></plugin>
      <plugin>
        <!-- For the acceptance tests. The quarkus packaging builds no JAR by default. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><goals><goal>jar</goal><goal>test-jar</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Key generation is ten times slower without the C2 compiler. -->
          <argLine>${weir.jvm.args} -XX:TieredStopAtLevel=4 -Xmx1g</argLine>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- These tests mostly wait for controllers. Each JVM has its own API server and runs one class at a time. -->
          <forkCount>2</forkCount>
          <argLine>${weir.jvm.args} -Xmx2g</argLine>
          <systemPropertyVariables>
            <weir.root>${maven.multiModuleProjectDirectory}</weir.root>
            <!-- Use the JDK's TLS implementation, as the pods do. -->
            <io.netty.handler.ssl.noOpenSsl>true</io.netty.handler.ssl.noOpenSsl>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
