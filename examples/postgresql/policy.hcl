service "pg-primary" { policy = "write" }
service "pg-replica" { policy = "write" }
