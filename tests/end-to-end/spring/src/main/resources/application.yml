# A typical user's configuration. The name, the ports and the agent's address come from the command line.
spring:
  config:
    import: "consul:"
  cloud:
    consul:
      host: 127.0.0.1
      config:
        watch:
          delay: 200
      discovery:
        hostname: 127.0.0.1
        instance-id: ${spring.application.name}-${server.port}
        health-check-path: /actuator/health
        health-check-interval: 1s
        tags: interop,spring
        metadata:
          owner: interop
    loadbalancer:
      cache:
        enabled: false
server:
  address: 127.0.0.1
  shutdown: graceful
