spring:
  application:
    name: orders
  config:
    import: "consul:"
  cloud:
    consul:
      discovery:
        # Omits unhealthy instances.
        query-passing: true
