<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.praetor</groupId>
    <artifactId>praetor</artifactId>
    <version>0.10.0</version>
  </parent>
  <artifactId>praetor-envoy</artifactId>
  <dependencies>
    <dependency>
      <groupId>dev.praetor</groupId>
      <artifactId>praetor-model</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- The source of the type table, and the oracle for the encoder. -->
    <dependency>
      <groupId>io.envoyproxy.controlplane</groupId>
      <artifactId>api</artifactId>
      <version>1.0.49</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.google.api.grpc</groupId>
      <artifactId>proto-google-common-protos</artifactId>
      <version>2.85.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java-util</artifactId>
      <version>${protobuf.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.praetor</groupId>
      <artifactId>praetor-test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
