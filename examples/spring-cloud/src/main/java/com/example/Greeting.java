package com.example;

import org.springframework.boot.context.properties.ConfigurationProperties;

/** The keys under {@code config/orders/greeting/}. Spring rebinds them when a key changes. */
@ConfigurationProperties("greeting")
public class Greeting {

    private String text = "no greeting is configured";

    public String getText() {
        return text;
    }

    public void setText(String text) {
        this.text = text;
    }
}
