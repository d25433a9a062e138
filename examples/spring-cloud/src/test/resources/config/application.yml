# Extends the application's settings so that tests use only the loopback interface.
server:
  address: 127.0.0.1
spring:
  cloud:
    consul:
      discovery:
        hostname: 127.0.0.1
